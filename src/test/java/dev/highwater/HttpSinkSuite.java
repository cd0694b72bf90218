package dev.highwater;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The HTTP sink's tests need no broker, so unlike {@link BrokerSuite} they run in every build. */
@Suite
@SelectPackages("dev.highwater")
@IncludeClassNamePatterns("dev\\.highwater\\.sink\\.http\\..*Test")
class HttpSinkSuite {}
