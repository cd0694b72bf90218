package dev.highwater;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Runs the console's tests in one JVM, so that they share one browser. */
@Suite
@SelectPackages("dev.highwater")
@IncludeClassNamePatterns(".*\\.(Console\\w*|LocalSearch|Reload)Test")
class BrowserSuite {}
