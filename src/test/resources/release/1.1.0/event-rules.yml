# Rules for event ids that the two files of sources lack.
highwater:
  sources:
    header: {type: none, event-id: {header: X-Id}}
    path: {type: none, event-id: {body: event.id}}
    rooted-path: {type: none, event-id: {body: $.event.id}}
    list: {type: none, event-id: {body: events.0.id}}
    bracketed-list: {type: none, event-id: {body: "$.events[0].id"}}
    last-item: {type: none, event-id: {body: "$.events[-1].id"}}
    joined: {type: none, event-id: {join: [{body: source}, {body: id}]}}
    dedupe-header: {type: none, dedupe: {header: X-Id}}
    dedupe-path: {type: none, dedupe: {body: id}}
    whole-body-split: {type: none, split: $, event-id: {body: id}}
    nested-split: {type: none, split: data.events, event-id: {body: id}}
    overridden: {type: stripe, secrets: [secret], event-id: {body: data.object.id}}
    secret-in-body: {type: custom, secrets: [secret], scheme: {algorithm: token, encoding: raw, signature: {body: auth.token}}, event-id: {body: id}}
    # Each provider's own list
    sendgrid: {type: sendgrid, split: true, secrets: ["MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEyFKDuNCMpaigKYGDv6233LydSOHY1wXE5ySgN+W4kCctk7PDsm8YX/u+379OQLKz74t0+2iqXMGobISpfASfDQ=="]}
    hubspot: {type: hubspot, split: true, secrets: [secret], external-url: "https://hooks.example.com/hubspot"}
    azure-event-grid: {type: azure-event-grid, split: true, secrets: [secret]}
    adyen: {type: adyen, split: true, secrets: ["ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb"]}
    msgraph: {type: msgraph, split: true, secrets: [secret]}
    xero: {type: xero, split: true, secrets: [secret]}
    cloudevents: {type: cloudevents, split: true, secrets: [secret]}
    quickbooks: {type: quickbooks, split: true, secrets: [secret]}
    twilio: {type: twilio, split: true, secrets: [secret], external-url: "https://hooks.example.com/twilio"}
    standard-webhooks: {type: standard-webhooks, split: true, secrets: [whsec_bm90LWEtcmVhbC1zZWNyZXQtMDEyMzQ1Njc4OWFiY2Q=]}
    svix: {type: svix, split: true, secrets: [whsec_bm90LWEtcmVhbC1zZWNyZXQtMDEyMzQ1Njc4OWFiY2Q=]}
    twitch: {type: twitch, split: true, secrets: [secret]}
    x: {type: x, split: true, secrets: [secret]}
    square: {type: square, split: true, secrets: [secret], external-url: "https://hooks.example.com/square"}
    okta: {type: okta, split: true, secrets: [secret]}
    meta: {type: meta, split: true, secrets: [secret], verify-token: word}
    gitlab: {type: gitlab, split: true, secrets: [secret]}
    dropbox: {type: dropbox, split: true, secrets: [secret]}
    # sources.yml has this one with its list.
    bitbucket: {type: bitbucket, secrets: [secret]}
