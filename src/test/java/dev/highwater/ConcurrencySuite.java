package dev.highwater;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Runs the Lincheck tests in one JVM, and early, since Lincheck instruments the loaded classes. */
@Suite
@SelectPackages("dev.highwater")
@IncludeClassNamePatterns(".*(Interleavings|Linearizability)Test")
class ConcurrencySuite {}
