package dev.highwater.cli;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Forgets a cluster member that is gone for good. */
@Command(name = "forget-member", description = "Forget a cluster member that is gone for good.")
final class ForgetMemberCommand implements Runnable {
  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  @Parameters(paramLabel = "MEMBER", description = "Its name, as in `status`, or its id.")
  private String member = "";

  @Override
  public void run() {
    String members = "/api/v1/cluster/members";
    node.delete(
        member.matches("\\w[\\w.-]*")
            ? members + "/" + member
            : new ApiQuery(members).with("name", member).target());
    out.json(Map.of("forgotten", member));
    out.println("Forgot " + member + ".");
  }
}
