package dev.highwater.source.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.config.FeatureLevel;
import dev.highwater.source.ProviderRegistry;
import dev.highwater.source.registry.document.DocumentSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class GatedSettingTest {

  private static @Nullable String newestIn(String document) {
    GatedSetting gated = GatedSetting.newestIn(document.replace('\'', '"').getBytes(UTF_8));
    return gated == null ? null : gated.description();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'type':'acme'}                                   | the type acme
          {'Type':' Acme ','sinks':[{'success.when':'x'}]}  | the type acme
          {'methods':['POST','get']}                        | the value GET of methods
          {'methods':'POST, GET'}                           | the value GET of methods
          {'jwt':{'algorithm':'HS256'}}                     | the setting jwt.algorithm
          {'jwt':{'secretForm':'hex'}}                      | the setting jwt.secret-form
          {'jwt.body':'$'}                                  | the setting jwt.body
          {'jwt':{'require_exp':true}}                      | the setting jwt.require-exp
          {'jwt':{'issuer':['*']}}                          | the value * of jwt.issuer
          {'jwt':{'audience':'*'}}                          | the value * of jwt.audience
          {'sinks':[{'type':'postgres','table':'inbox'}]}   | the sink setting table
          {'sinks':[{'headers':{'HOST':'a'}}]}              | Host in a sink's headers
          {'methods.0':'GET'}                               | the value GET of methods
          {'type':'Basic','secrets':['a:b','key:']}         | a Basic login that ends in a colon
          {'type':'svix','secrets':['v1,whsec_YWJj']}       | a secret that starts with v1,whsec_
          {'type':'basic','secrets':'a:b: '}                | a Basic login that ends in a colon
          {'sinks':[{'basic':{'Password':''}}]}             | an empty basic.password
          {'type':'basic','secrets':[':key']}               | a Basic login without a user name
          {'sinks':[{'basic':{'username':''}}]}             | a Basic login without a user name
          {'sinks':[{'basic.password':''}]}                 | an empty basic.password
          {'scheme':{'algorithm':'RSA_SHA256'}}             | a custom scheme's public key without secret-form
          {'client-certificates':[{'subject':'GN=a'}]}      | a certificate subject with OpenSSL's names or an OID's text
          {'client-certificates':[{'subject':'2.5.4.17=1'}]}| a certificate subject with OpenSSL's names or an OID's text
          {'sinks':[{'queueUrl':'https://queue.amazonaws.com/1/q'}]} | a queue-url in the European Sovereign Cloud or without a region
          {'sinks':[{'queue-url':'https://sqs.a.amazonaws.eu/1/q'}]} | a queue-url in the European Sovereign Cloud or without a region
          {'sinks':[{'transform':{'body':'.envelope.a'}}]}  | the variable envelope
          {'sinks':[{'filter':[{'when':'1 in .envelope'}]}]}| the variable envelope
          {'scheme':{'signature':{'separator':','}}}        | a signature list without labels
          {'split':true}                                    | the setting split
          {'sinks':[{'transform':{'body':'envelope.a'}}]}   | the variable envelope
          {'scheme':{'timestamp.unit':'RFC3339'}}           | the value rfc3339 of scheme.timestamp.unit
          {'sinks':[{'name':'a'},{'renew_signature':false}]}| the sink setting renew-signature
          """)
  void findsWhatIsNewInAnySpelling(String document, String description) {
    assertThat(newestIn(document)).isEqualTo(description);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'GitHub','methods':['POST','PUT'],'sinks':[{'type':'kafka'}]}",
        "{'type':'custom','scheme':{'timestamp':{'unit':'ms'}}}",
        "{'scheme':{'signature':{'separator':',','assignment':' ','label':'v1'}}}",
        "{'type':'none','sinks':[{'headers':{'success':'GET'}}]}",
        "{'type':'jwt','jwt':{'body-hash-claim':'h','claims':{'body':'*'}}}",
        "{'type':'github','secrets':['key:'],'sinks':[{'basic':{'password':'a,'}}]}",
        "{'type':'basic','secrets':['a:,b']}",
        "{'sinks':[{'transform':{'body':'body .envelope + body[0].?envelope'}}]}",
        "not JSON"
      })
  void findsNothingInWhatTheReleaseKnows(String document) {
    assertThat(newestIn(document)).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "fields['Amount (USD)'], true",
        "data[größe], true",
        "data['größe'], false",
        "data.größe[0], false"
      })
  void findsABodyPathThatTheReleaseRefuses(String path, boolean isNew) {
    for (String sink : List.of("{'filter':[{'body':'%s'}]}", "{'order_by':'body:%s'}")) {
      String document = ("{'sinks':[" + sink + "]}").replace('\'', '"').formatted(path);
      assertThat(GatedSetting.newestIn(document.getBytes(UTF_8)) != null).isEqualTo(isNew);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order-by | cel:string(body.id) | the sink setting order-by with "cel:"
          orderBy  | ' CEL :body.id'     | the sink setting order-by with "cel:"
          version  | Cel:[body.v, 1]     | the sink setting version with "cel:"
          version  | header:X-Time       | the sink setting version with "header:"
          order-by | header:cel          |
          order-by | body:cel:x          |
          """)
  void computedKeysAndVersionsWaitForTheirLevel(
      String setting, String value, @Nullable String description) {
    String document = "{\"sinks\":[{\"%s\":\"%s\"}]}".formatted(setting, value);
    var settings = DocumentSettings.of(document.getBytes(UTF_8));

    assertThat(GatedSetting.ALL)
        .filteredOn(gated -> gated.sinkSetting() == null && gated.isUsed().test(settings))
        .allMatch(gated -> gated.level() == FeatureLevel.COMPUTED_KEYS)
        .extracting(GatedSetting::description)
        .isEqualTo(description == null ? List.of() : List.of(description));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'notion'}",
        "{'type':'Asana'}",
        "{'sinks':[{'type':'pull','renew-signature':false}]}",
        "{'methods':['GET'],'sinks':[{'type':'http'}]}"
      })
  void whatTheSafeDefaultsAddWaitsForTheirLevel(String document) {
    assertThat(GatedSetting.newestIn(document.replace('\'', '"').getBytes(UTF_8)))
        .extracting(GatedSetting::level)
        .isEqualTo(FeatureLevel.SAFE_DEFAULTS);
  }

  @Test
  void everyReleasedTypeStillExists() {
    assertThat(GatedSetting.INITIAL_TYPES)
        .filteredOn(type -> ProviderRegistry.find(type) == null)
        .containsExactly("custom");
  }
}
