# How the console's form and the manual present each source type. A type that is not listed appears under its own name.
#
#   title     the display name
#   setup     what to do at the provider, in words that suit both the form and a settings file
#   generic   true for a method that is not one company's

adyen: {title: Adyen}
app-store: {title: App Store, setup: "In App Store Connect, enter the URL under App Information → App Store Server Notifications, and choose version 2."}
asana: {title: Asana, setup: "Create the source first, without a secret. Then create the webhook with Asana's API, with the URL as its `target`. The secret appears under Quarantine, where an admin copies it into the source."}
aws-sns: {title: Amazon SNS, setup: Subscribe the URL to the topic. Highwater confirms the subscription.}
azure-event-grid: {title: Azure Event Grid, setup: "Create the source first. Then create an event subscription of endpoint type Web Hook, with `?access_token=` and your secret after the URL."}
basic: {title: Basic authentication, generic: true}
bearer: {title: Bearer token, generic: true, setup: "The sender passes the token as `Authorization: Bearer <token>`."}
bitbucket: {title: Bitbucket, setup: "Add a webhook with the URL and a secret that you choose."}
braintree: {title: Braintree, setup: "Create a webhook with the URL under Settings → API. The secret is an API key: its public key, a colon and its private key."}
clerk: {title: Clerk}
cloudevents: {title: CloudEvents, generic: true}
custom: {title: Custom signature, generic: true}
discord: {title: Discord}
docusign: {title: Docusign}
dropbox: {title: Dropbox}
forgejo: {title: Forgejo, setup: "Add a webhook with the URL, the method POST and a secret that you choose."}
gitea: {title: Gitea, setup: "Add a webhook with the URL, the method POST and a secret that you choose."}
github: {title: GitHub, setup: "In the repository, open Settings → Webhooks → Add webhook. Enter the URL as Payload URL, with a secret that you choose."}
gitlab: {title: GitLab, setup: "In the project, open Settings → Webhooks and add the URL."}
google-pubsub: {title: Google Pub/Sub, setup: "Create a subscription of delivery type Push with the URL as its endpoint, enable authentication and select a service account."}
http-signature: {title: HTTP Message Signatures (RFC 9421), generic: true}
hubspot: {title: HubSpot}
intercom: {title: Intercom}
jira: {title: Jira, setup: "As an administrator, create a webhook with the URL and a secret. Jira does not show the secret again."}
jwt: {title: Signed token (JWT), generic: true}
linear: {title: Linear}
mailgun: {title: Mailgun}
meta: {title: "Meta (Facebook, Instagram, WhatsApp)"}
monday: {title: monday.com, setup: "Create the source first. Then call `create_webhook` with your app's OAuth token and the external URL. Other webhooks are not signed."}
msgraph: {title: Microsoft Graph}
msteams: {title: Microsoft Teams bot, setup: "Enter the URL as the bot's messaging endpoint, and give the source the bot's Microsoft app id as its audience."}
mtls: {title: Client certificate (mTLS), generic: true}
netlify: {title: Netlify, setup: "Add a notification of the kind HTTP POST request, with the URL and a JWS secret token that you choose."}
none: {title: No verification, generic: true, setup: Anyone who knows the URL can send hooks.}
notion: {title: Notion, setup: "Create the source first, without a secret. Then create a subscription with the URL on your integration's Webhooks tab. The verification token appears under Quarantine, where an admin copies it into the source and into Notion's form."}
okta: {title: Okta}
openai: {title: OpenAI}
paddle: {title: Paddle, setup: "Open Developer tools → Notifications → New destination, enter the URL and choose the events. The saved destination has a secret key."}
pagerduty: {title: PagerDuty, setup: "Create a v3 webhook subscription with the URL, and give its secret to the source."}
paypal: {title: PayPal}
plaid: {title: Plaid, setup: "Pass the URL as `webhook` when you create a Link token. Plaid signs for all its customers, so give the source a name that cannot be guessed."}
polar: {title: Polar}
quickbooks: {title: QuickBooks Online, setup: "Enter the URL on your app's Webhooks page, which then shows the verifier token."}
resend: {title: Resend}
sendgrid: {title: SendGrid}
sentry: {title: Sentry, setup: "Create an internal integration with the URL as its webhook URL, and give its client secret to the source."}
shopify: {title: Shopify, setup: "In the store's admin, open Settings → Notifications → Webhooks and create a webhook with the URL. An app subscribes in its configuration file instead."}
slack: {title: Slack, setup: "The secret is under the app's Basic Information. Create the source before you enter the Request URL, which Slack checks at once."}
square: {title: Square}
standard-webhooks: {title: Standard Webhooks, generic: true}
stripe: {title: Stripe, setup: "Add the URL as a destination under Webhooks in the Dashboard, which then shows its signing secret. Choose the payload style Snapshot if your application reads `data.object`, which thin events lack."}
svix: {title: Svix}
telegram: {title: Telegram, setup: "Call `setWebhook` with the URL and a `secret_token` of letters, digits, _ and -."}
trello: {title: Trello, setup: "Create the webhook through Trello's API. Its `callbackURL` must equal the external URL."}
twilio: {title: Twilio}
twitch: {title: Twitch, setup: "Create an EventSub subscription with the URL as its callback and a secret that you choose. Highwater answers the challenge."}
vonage: {title: Vonage, setup: "Enter the URL in your application, with signed webhooks on. The signature secret is in the dashboard's settings."}
woocommerce: {title: WooCommerce, setup: "Add a webhook with the URL as Delivery URL and a secret that you choose."}
workos: {title: WorkOS, setup: "Add the URL as a webhook endpoint in the dashboard, which then shows its secret."}
x: {title: X (Twitter)}
xero: {title: Xero, setup: "Save the URL on your app's Webhooks page, and give its key to the source. Then send the intent to receive."}
zendesk: {title: Zendesk, setup: "In Admin Center, create a webhook with the URL and the method POST, then give its signing secret to the source. A test before the webhook is saved fails."}
zoom: {title: Zoom}
