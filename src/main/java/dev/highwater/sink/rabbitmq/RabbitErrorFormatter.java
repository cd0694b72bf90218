package dev.highwater.sink.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.highwater.sink.ConnectionErrors;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Describes client and broker errors briefly, without quoting them. */
final class RabbitErrorFormatter {
  private RabbitErrorFormatter() {}

  static String describe(@Nullable Throwable failure) {
    int depth = 0;
    for (Throwable e = failure; e != null && depth < 8; e = e.getCause(), depth++) {
      String text = describeOne(e);
      if (text != null) {
        return text;
      }
    }
    String detail = ConnectionErrors.describeCause(failure);
    return detail == null ? ConnectionErrors.LOST : detail;
  }

  /** Whether nothing says why the connection ended. */
  static boolean isLost(Throwable failure) {
    return describe(failure).equals(ConnectionErrors.LOST);
  }

  private static @Nullable String describeOne(Throwable e) {
    return switch (e) {
      // Also matches its subclass AuthenticationFailureException.
      case PossibleAuthenticationFailureException refused -> "the broker refuses the credentials";
      case IOException mechanism
          when String.valueOf(mechanism.getMessage()).startsWith("No compatible authentication") ->
          "the broker accepts no password; use a client certificate without username and password";
      case TimeoutException slow -> "timed out";
      case ShutdownSignalException signal when isChannelLimit(signal) ->
          "the broker's channel limit for the user or node is reached";
      case ShutdownSignalException signal
          when signal.getReason() instanceof AMQP.Connection.Close c ->
          switch (c.getReplyCode()) {
            case AMQP.ACCESS_REFUSED -> "the broker refuses the credentials";
            case AMQP.NOT_ALLOWED ->
                c.getReplyText().contains("connection limit")
                    ? "the broker's connection limit for the user, virtual host or node is reached"
                    : "the virtual host does not exist, or the user may not use it";
            case AMQP.CONNECTION_FORCED -> "the broker closed the connection";
            default -> "the broker refuses the connection";
          };
      default -> null;
    };
  }

  /** Only the reply text tells this from a forbidden virtual host. It is never quoted. */
  static boolean isChannelLimit(ShutdownSignalException signal) {
    return signal.getReason() instanceof AMQP.Connection.Close close
        && close.getReplyCode() == AMQP.NOT_ALLOWED
        && close.getReplyText().contains("number of channels");
  }
}
