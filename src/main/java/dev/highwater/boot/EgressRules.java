package dev.highwater.boot;

import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.egress.EgressAdvice;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressPolicySelector;
import dev.highwater.source.certificate.KeyServerPolicy;
import dev.highwater.source.config.ConfiguredSources;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The egress policies in effect. Any thread may read them; a reload replaces both at once. */
final class EgressRules {
  private static final ScopedValue<Policies> PREVIEW = ScopedValue.newInstance();

  private volatile Policies current;

  /** One reading of the settings. */
  record Policies(
      EgressProperties properties,
      Environment settings,
      EgressPolicy stored,
      EgressPolicy configured) {}

  EgressRules(EgressProperties properties, Environment settings) {
    current =
        new Policies(
            properties,
            settings,
            properties.storedSources().policy(),
            properties.configuredSources().policy());
  }

  static EgressProperties bind(Environment settings) {
    return Binder.get(settings, BindingConfiguration.bindHandler(settings, BindHandler.DEFAULT))
        .bindOrCreate("highwater.egress", EgressProperties.class);
  }

  Policies current() {
    return PREVIEW.orElse(current);
  }

  EgressPolicy policy(boolean configured) {
    return configured ? current().configured() : current().stored();
  }

  /** An unchanged policy keeps its instance, and so its sinks keep their connections. */
  Policies read(Environment settings) {
    EgressProperties next = bind(settings);
    Policies now = current;
    return new Policies(
        next,
        settings,
        next.storedSources().equals(now.properties.storedSources())
            ? now.stored
            : next.storedSources().policy(),
        next.configuredSources().equals(now.properties.configuredSources())
            ? now.configured
            : next.configuredSources().policy());
  }

  /** Runs a task on this thread as if the policies were in effect. */
  static <T> T preview(Policies next, Supplier<T> task) {
    return ScopedValue.where(PREVIEW, next).call(task::get);
  }

  void replace(Policies next) {
    current = next;
  }

  /** Configured sources come from the operator; stored ones from less trusted API callers. */
  EgressPolicySelector selector(ConfiguredSources configured) {
    return new EgressPolicySelector() {
      @Override
      public EgressPolicy policyFor(@Nullable SourceRef source) {
        return policy(isOperatorDefined(source));
      }

      @Override
      public boolean isOperatorDefined(@Nullable SourceRef source) {
        return source == null || configured.isOperatorDefined(source);
      }
    };
  }

  /** Notification targets come from the operator, so they have the rights of configured sinks. */
  EgressPolicySelector selectorForOperator() {
    return new EgressPolicySelector() {
      @Override
      public EgressPolicy policyFor(@Nullable SourceRef source) {
        return policy(true);
      }

      @Override
      public boolean isOperatorDefined(@Nullable SourceRef source) {
        return true;
      }
    };
  }

  KeyServerPolicy keyServerPolicy(OutboundProxy outbound) {
    return new KeyServerPolicy() {
      @Override
      public @Nullable String refusal(boolean configured, String host, InetAddress address) {
        EgressPolicy policy = policy(configured);
        if (policy.allows(host, address)) {
          return null;
        }
        EgressAdvice advice = policy.advice(host, List.of(address));
        return "address refused by the egress policy"
            + (advice == null ? "" : "; " + advice.text());
      }

      @Override
      public boolean leavesLookupToProxy(boolean configured, String host, int port) {
        return policy(configured).leavesLookupTo(outbound, host, port);
      }
    };
  }
}
