package dev.highwater.cluster.drain;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.cluster.member.Heartbeat;
import dev.highwater.source.LiveMemberCount;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Wires the drain of a member, and the member count that divides limits. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnCluster
@Import({HandoverInspector.class, DrainedMemberLifecycle.class})
class ClusterDrainConfiguration {

  @Bean
  LiveMemberCount liveMemberCount(Heartbeat heartbeat) {
    return heartbeat::liveMembers;
  }
}
