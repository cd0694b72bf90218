// Loses a node's disk, and gets its events back from a local Stripe and a local GitHub. Each provider sends 500: 200 before the
// backup, 200 after it, and 100 while the node is down. After the restore and one "highwater recover", the consumer must have all.
// Before that, Stripe's automatic check must close a gap. All servers are its own, on loopback.
//
//   node .ci/tools/try-recovery.js      runs target/highwater.jar, or the program that LAUNCHER names
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { ROOT, SECRET, freePort, listen, main, run, start, waitUntil } from './deployment.js';
import { loadDescription } from './github-description.js';
import { GitHubWebhook } from './github-webhook.js';
import { KEYS, StripeAccount } from './stripe-account.js';
import { readWithStripePackage } from './stripe-package.js';

/** @typedef {import('./deployment.js').Process} Process */
/** @typedef {{kind: string, source?: string, summary: string, cause: string, action: string}} Problem */
/**
 * @typedef {object} Provider
 * @property {string} source
 * @property {string[]} events the ids of those that the source should get, oldest first
 * @property {(n: number) => Promise<string>} sendOne creates an event, makes one attempt to send it, and returns its id
 * @property {() => string[]} requested the id of each event that Highwater asked for
 */

const STRIPE_SECRET = `whsec_${SECRET}`;
const TOKEN = 'not-a-real-token';
const QUICKLY = { interval: '1s', pause: '0s' };

const work = fs.mkdtempSync(path.join(os.tmpdir(), 'highwater-recovery-'));
const [publicPort, operatorPort] = [await freePort(), await freePort()];
const operator = `http://127.0.0.1:${operatorPort}`;
const [program, ...programArgs] = process.env.LAUNCHER
  ? [process.env.LAUNCHER]
  : [`${run(path.join(ROOT, '.ci/find-jdk'))}/bin/java`, '-Xmx512m', '-XX:TieredStopAtLevel=1', '-jar', `${ROOT}/target/highwater.jar`];

const account = new StripeAccount(STRIPE_SECRET);
account.endpoint.url = `http://127.0.0.1:${publicPort}/webhooks/stripe`;
const webhook = new GitHubWebhook({
  path: '/repos/acme/shop/hooks/7',
  secret: SECRET,
  reachable: Promise.resolve(),
  authenticate: (token) => assert.equal(token, TOKEN),
  describe: loadDescription('api.github.com'),
});
webhook.target = `http://127.0.0.1:${publicPort}/webhooks/github`;

/** @type {Provider} */
const stripe = {
  source: 'stripe',
  events: [],
  requested: () => account.requested,
  async sendOne(n) {
    // The endpoint does not want this one, although Stripe lists it.
    if (n % 10 === 0) account.create('product.deleted');
    return (await account.emit(n % 2 ? 'product.updated' : 'product.created')).id;
  },
};
/** @type {Provider} */
const github = {
  source: 'github',
  events: [],
  requested: () => webhook.requested,
  async sendOne() {
    const guid = randomUUID();
    await webhook.send(guid);
    return guid;
  },
};
const providers = [stripe, github];

/** @type {Map<unknown, Set<unknown>>} each webhook-id under which the consumer got an event */
const consumed = new Map();
const consumer = http.createServer(async (request, response) => {
  const body = await text(request).catch(() => null);
  if (body !== null) {
    const id = request.headers['x-github-delivery'] ?? JSON.parse(body).id;
    consumed.set(id, (consumed.get(id) ?? new Set()).add(request.headers['webhook-id']));
  }
  response.writeHead(204).end();
});

/** @type {Process} */
let node;

/** @param {string} message */
function say(message) {
  console.log(`${Math.round(process.uptime())} s: ${message}`);
}

/** @param {string} what @param {() => unknown} condition */
function until(what, condition) {
  return waitUntil(what, node, () => {
    assert.deepEqual([...account.violations, ...webhook.violations].slice(0, 2), []);
    return condition();
  });
}

/** @param {string} route on the operator port */
async function get(route) {
  // Read at each call, because a lost disk brings a new token.
  const headers = { authorization: `Bearer ${fs.readFileSync(`${work}/data/admin.token`, 'utf8').trim()}` };
  return JSON.parse(await (await fetch(operator + route, { headers })).text());
}

/** @param {string} source */
function recoveryOf(source) {
  return get(`/api/v1/tenants/default/sources/${source}/recovery`);
}

/** @param {string} source @param {RegExp} pattern @returns {Promise<Problem | undefined>} */
async function problemOf(source, pattern) {
  /** @type {Problem[]} */
  const problems = (await get(`/api/v1/problems?tenant=default&source=${source}`)).items;
  return problems.find(({ summary, cause, action }) => pattern.test(`${summary}\n${cause}\n${action}`));
}

/**
 * Runs a command without blocking, since this process must keep answering for the providers.
 * @param {string[]} args
 */
async function highwater(...args) {
  const command = start(program, [...programArgs, ...args, '--url', operator], { cwd: work });
  await until(`${args[0]} has ended`, () => command.child.exitCode !== null);
  await command.ended;
  assert.equal(command.child.exitCode, 0, command.log());
  console.log(`$ highwater ${args.join(' ')}\n${command.log()}`);
  return command.log();
}

async function writeSettings() {
  const sinks = [{ name: 'app', type: 'http', url: `http://127.0.0.1:${await listen(consumer)}/` }];
  const stripeApi = { 'endpoint-id': account.endpoint.id, 'base-url': `http://127.0.0.1:${await listen(account.server)}`, ...QUICKLY };
  const githubApi = { 'hook-id': 7, 'base-url': `http://127.0.0.1:${await listen(webhook.server)}`, ...QUICKLY };
  /** @param {string} key */
  const stripeSource = (key) => ({ type: 'stripe', secrets: [STRIPE_SECRET], recovery: { 'api-key': key, ...stripeApi }, sinks });
  fs.mkdirSync(`${work}/backups`);
  fs.writeFileSync(`${work}/application.yml`, JSON.stringify({
    server: { port: publicPort, address: '127.0.0.1' },
    management: { server: { port: operatorPort } },
    highwater: {
      'data-dir': `${work}/data`,
      backup: { to: `${work}/backups`, every: '10s', 'take-over-after': '5s' },
      sources: {
        stripe: stripeSource(KEYS.complete),
        'other-mode': stripeSource(KEYS.live),
        'no-permission': stripeSource(KEYS.withoutEvents),
        github: { type: 'github', secrets: [SECRET], recovery: { repository: 'acme/shop', token: TOKEN, ...githubApi }, sinks },
      },
    },
  }));
}

async function startNode() {
  node = start(program, programArgs, { cwd: work, env: { ...process.env, AWS_EC2_METADATA_DISABLED: 'true' } });
  await until('the node is ready', () => fetch(`${operator}/readyz`).then(({ ok }) => ok, () => false));
}

/** @param {number} total how many events each provider has sent afterwards */
async function sendUpTo(total, senders = providers) {
  await Promise.all(senders.map(async ({ events, sendOne }) => {
    while (events.length < total) events.push(await sendOne(events.length));
  }));
}

function untilAllAreConsumed() {
  return until('the consumer has every event', () => providers.every(({ events }) => events.every((id) => consumed.has(id))));
}

/** Waits for a complete automatic check of each source. */
async function untilChecked() {
  const from = Date.now();
  await until('Stripe is compared', async () => Date.parse((await recoveryOf('stripe')).comparedUpTo) > from);
  await until('GitHub is checked', async () => Date.parse((await recoveryOf('github')).checkedAt) > from);
}

async function reportWrongKeys() {
  await until('the key of the other mode is a problem', () => problemOf('other-mode', /live mode/));
  await until('the missing permission is a problem', () => problemOf('no-permission', /403.*event_read/));
}

/** Stripe does not send what happens while an endpoint is disabled. */
async function closeGap() {
  account.endpoint.status = 'disabled';
  await sendUpTo(200, [stripe]);
  await until('the disabled endpoint is a problem', () => problemOf('stripe', /disabled/));
  account.limitOnce.add('retry');
  account.endpoint.status = 'enabled';
  await sendUpTo(200, [github]);
  await untilAllAreConsumed();
  await untilChecked();
  assert.deepEqual(new Set(account.requested), new Set(stripe.events.slice(150)));
  await until('nothing is pending', async () => (await recoveryOf('stripe')).pending === 0);
  assert.match(await highwater('status', '--all'), /default\/stripe: Compared with Stripe up to .*: nothing missing since /);
  say('the automatic check asked Stripe for the 50 events of the gap, and for no other');
}

/** Copies the location once it has everything so far, as if it then became unreachable. Otherwise the restore would lack nothing. */
async function setBackupAside() {
  await until('no delivery is pending', async () => (await get('/actuator/health/dispatch')).details.backlog === 0);
  const from = Date.now();
  await until('a backup is made', async () => Date.parse((await get('/actuator/health/backup')).details.lastSuccess) > from);
  node.child.kill('SIGSTOP');
  await until('the node stands still', () => run('ps', ['-o', 'state=', '-p', String(node.child.pid)]).startsWith('T'));
  fs.cpSync(`${work}/backups`, `${work}/aside`, { recursive: true });
  node.child.kill('SIGCONT');
}

async function loseDisk() {
  node.child.kill('SIGKILL');
  await node.ended;
  for (const name of ['data', 'backups']) fs.rmSync(`${work}/${name}`, { recursive: true });
  fs.renameSync(`${work}/aside`, `${work}/backups`);
}

/** Runs the command that the source's problem offers. @param {Provider} provider */
async function recover({ source }) {
  const offer = /\b(recover \S+ --since [\w:.+-]*\w)/;
  await until(`a problem offers to recover ${source}`, () => problemOf(source, offer));
  const problem = (await problemOf(source, offer)) ?? assert.fail();
  console.log(`${problem.summary}\n  ${problem.cause}\n  ${problem.action}`);
  assert.match(`${problem.cause} ${problem.action}`, /webhook-id/);
  await highwater(...(offer.exec(problem.action) ?? assert.fail())[1].split(' '));
  await until(`the offer for ${source} has ended`, async () => !(await problemOf(source, offer)));
}

await main(async () => {
  await readWithStripePackage();
  // The application may have had this one by another way, before recovery was switched on.
  account.create('product.created', Math.floor(Date.now() / 1000) - 24 * 3600);
  await writeSettings();
  await startNode();
  await untilChecked();

  await sendUpTo(150);
  await untilAllAreConsumed();
  await Promise.all(providers.map(({ source, events }) => highwater('erase', source, '--event-id', events[149])));
  await closeGap();
  await reportWrongKeys();
  await setBackupAside();
  say('200 events of each provider are in a backup, but for the erased one');

  await sendUpTo(400);
  await untilAllAreConsumed();
  await loseDisk();
  await sendUpTo(500);
  assert.equal(consumed.size, 2 * 400);
  const requestedBefore = providers.map(({ requested }) => requested().length);
  /** @param {Provider} provider */
  const requestedSinceLoss = (provider) => provider.requested().slice(requestedBefore[providers.indexOf(provider)]);
  say('the disk is lost after 400, and 100 were sent to a closed port');

  await startNode();
  await untilChecked();
  for (const provider of providers) {
    const repeated = requestedSinceLoss(provider).filter((id) => provider.events.indexOf(id) < 400);
    assert.deepEqual(repeated, [], `an automatic check asked ${provider.source} for events that the consumer had`);
  }
  account.limitOnce.add('list');
  await Promise.all(providers.map(recover));
  await untilAllAreConsumed();
  await until('no delivery is pending', async () => (await get('/actuator/health/dispatch')).details.backlog === 0);

  assert.equal(account.limitOnce.size, 0);
  for (const provider of providers) {
    const { source, events } = provider;
    // The erased event is among the first 200.
    assert.deepEqual(new Set(requestedSinceLoss(provider)), new Set(events.slice(200)));
    const copies = events.map((id) => consumed.get(id)?.size);
    assert.deepEqual(copies, events.map((_, i) => (i >= 200 && i < 400 ? 2 : 1)));
    say(`${source}: the consumer has all ${events.length}, and the 200 that were lost with the disk also under a new webhook-id`);
  }
  assert.equal(consumed.size, 2 * 500);

  assert.match(await highwater('problems'), /has everything up to/);
  await highwater('problems', 'dismiss', 'restored');
  await until('the restore is no problem any more', async () => !/has everything up to/.test(await highwater('problems')));
}, () => {
  node?.child.kill('SIGKILL');
  fs.rmSync(work, { recursive: true, force: true, maxRetries: 5 });
});
