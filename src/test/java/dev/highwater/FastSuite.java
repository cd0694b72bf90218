package dev.highwater;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Brings the fast classes back into the default build, from the groups that it leaves out. */
@Suite
@SelectPackages("dev.highwater")
@IncludeClassNamePatterns({
  ".*\\.(cluster|sink)\\..*Test",
  ".*\\.(\\w*Cluster|Console|Released)\\w*Test"
})
@ExcludeClassNamePatterns("dev\\.highwater\\.sink\\.http\\..*")
@IncludeTags("fast")
class FastSuite {}
