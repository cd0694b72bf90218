package dev.highwater;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Runs the tests of all sinks but HTTP in one JVM, so that the embedded brokers warm up once. */
@Suite
@SelectPackages("dev.highwater")
@IncludeClassNamePatterns("dev\\.highwater\\.sink\\..*Test")
@ExcludeClassNamePatterns("dev\\.highwater\\.sink\\.http\\..*")
class BrokerSuite {}
