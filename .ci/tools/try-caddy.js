// Runs release/Caddyfile in front of the jar, with the settings of docs/guides/https.md and Caddy's own CA.
// Two versions serve the same node, because they treat a request's body differently: the caddy on the PATH,
// such as Debian's, and the one of .ci/conda-tools, which compose.server.yml also names.
//
//   node .ci/tools/try-caddy.js [JAR]      target/highwater.jar unless given
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import http2 from 'node:http2';
import https from 'node:https';
import os from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import {
  ROOT, SECRET, condaTool, freePort, githubHook, main, run, settingsOf, start, startConsumer, waitUntil,
} from './deployment.js';

/** @typedef {{version: string, port: number, ca: Buffer, process: import('./deployment.js').Process}} Caddy */
/** @typedef {{id: string, body: Buffer, headers: Record<string, string>}} Hook */
/** @typedef {(caddy: Caddy, hook: Hook) => Promise<number | string>} Sender resolves to a status or an error */

const HOOKS = '/webhooks/github';
const ALLOWED = '127.0.0.2';
const OTHER = '127.0.0.3';
const PULL_TOKEN = 'not-a-real-token-for-pulling';
const MORE_SOURCES = `
highwater.sources.office:
  type: none
  allow-from: [${ALLOWED}/32]
  sinks: [{name: worker, type: pull, token: ${PULL_TOKEN}}]
`;

const jar = path.resolve(process.argv[2] ?? path.join(ROOT, 'target/highwater.jar'));
const java = path.join(run(path.join(ROOT, '.ci/find-jdk')), 'bin/java');
const work = fs.mkdtempSync(path.join(os.tmpdir(), 'highwater-caddy-'));
const publicPort = await freePort();
const operatorPort = await freePort();
const consumer = await startConsumer();
const keptAlive = new https.Agent({ keepAlive: true });
/** @type {Map<Caddy, http2.ClientHttp2Session>} */
const sessions = new Map();
/** @type {import('./deployment.js').Process} */
let node;

async function startNode() {
  node = start(
    java,
    ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', `-Djava.io.tmpdir=${work}`, '-jar', jar,
      '--config=more.yml', `--server.port=${publicPort}`, `--management.server.port=${operatorPort}`],
    { cwd: work, env: { GITHUB_WEBHOOK_SECRET: SECRET } },
  );
  await waitUntil('the node is ready', node, async () => (await readiness()) === 200);
}

function readiness() {
  return fetch(`http://127.0.0.1:${publicPort}/readyz`).then((response) => response.status, String);
}

/**
 * @param {string} program
 * @returns {Promise<Caddy>}
 */
async function startCaddy(program) {
  const home = fs.mkdtempSync(path.join(work, 'caddy-'));
  const port = await freePort();
  const started = start(program, ['run', '--config', path.join(ROOT, 'release/Caddyfile')], {
    env: { PATH: process.env.PATH, HOME: home, DOMAIN: `localhost:${port}`, NODE: `127.0.0.1:${publicPort}` },
  });
  await waitUntil('Caddy has a certificate', started, () => started.log().includes('certificate obtained'));
  const ca = fs.readFileSync(path.join(home, '.local/share/caddy/pki/authorities/local/root.crt'));
  const caddy = { version: run(program, ['version']).split(' ')[0], port, ca, process: started };
  await waitUntil('Caddy serves it', started, async () => typeof (await request(caddy, '/livez')) === 'number');
  return caddy;
}

/**
 * Sends one request over HTTP/1.1, and never again.
 * @param {Caddy} caddy
 * @param {string} target
 * @param {https.RequestOptions} [options]
 * @param {Buffer | string} [body]
 * @returns {Promise<number | string>} the status, or the error
 */
function request({ port, ca }, target, options = {}, body = undefined) {
  return new Promise((resolve) => {
    https
      .request(
        { host: 'localhost', family: 4, port, ca, path: target, method: body ? 'POST' : 'GET', agent: false, ...options },
        (response) => resolve(response.resume().statusCode ?? 0),
      )
      .on('error', (error) => resolve(error.message))
      .end(body);
  });
}

/** @type {Record<string, Sender>} */
const SENDERS = {
  'a new connection': (caddy, { headers, body }) => request(caddy, HOOKS, { headers }, body),
  'a kept-alive connection': (caddy, { headers, body }) => request(caddy, HOOKS, { headers, agent: keptAlive }, body),
  'a chunked body': (caddy, { headers, body }) =>
    request(caddy, HOOKS, { headers: { ...headers, 'transfer-encoding': 'chunked' } }, body),
  'HTTP/2': (caddy, { headers, body }) =>
    new Promise((resolve) => {
      const session = sessions.get(caddy) ?? http2.connect(`https://localhost:${caddy.port}`, { ca: caddy.ca });
      sessions.set(caddy, session);
      session
        .request({ ':method': 'POST', ':path': HOOKS, ...headers })
        .on('response', (response) => resolve(response[':status'] ?? 0))
        .on('error', (error) => resolve(error.message))
        .resume()
        .end(body);
    }),
};

/** @param {Hook[]} hooks */
async function assertDelivered(hooks) {
  await waitUntil('every hook is delivered', node, () => hooks.every(({ id }) => consumer.bodies.has(id)));
  for (const { id, body } of hooks) assert(consumer.bodies.get(id)?.equals(body), `the body of ${id} has changed`);
}

/** @param {Caddy} caddy */
async function passesTheSendersAddress(caddy) {
  /** @type {(localAddress: string, claimed: string) => Promise<number | string>} */
  const post = (localAddress, claimed) =>
    request(caddy, '/webhooks/office', { localAddress, headers: { 'x-forwarded-for': claimed } }, '{}');
  assert.equal(await post(ALLOWED, OTHER), 201);
  assert.equal(await post(OTHER, ALLOWED), 403);
}

/** @param {Caddy} caddy */
async function servesNothingOfTheOperatorPort(caddy) {
  for (const target of ['/console/', '/api/v1/node', '/actuator/prometheus']) {
    assert.equal(await request(caddy, target), 404, target);
  }
}

/** @param {Caddy} caddy */
async function passesALargeBody(caddy) {
  const hook = githubHook(randomBytes(12_000_000).toString('hex'));
  assert.equal(await request(caddy, HOOKS, { headers: { ...hook.headers, expect: '100-continue' } }, hook.body), 201);
  await assertDelivered([hook]);
}

/** @param {Caddy} caddy */
async function passesUnusualMediaTypes(caddy) {
  const hook = githubHook();
  const types = { 'content-type': 'application/json; charset=utf8mb4', accept: 'application/json-patch+json' };
  assert.equal(await request(caddy, HOOKS, { headers: { ...hook.headers, ...types } }, hook.body), 201);
  await assertDelivered([hook]);
}

/**
 * Keeps every kind of sender busy from before the restart until after it. Each hook must be accepted and delivered.
 * @param {Caddy[]} caddies
 */
async function losesNothingInARestart(caddies) {
  let sending = true;
  /** @type {Hook[]} */
  const hooks = [];
  /** @type {string[]} */
  const failures = [];
  const senders = caddies.flatMap((caddy) =>
    Object.entries(SENDERS).map(async ([name, send]) => {
      for (let count = 0; sending; count++) {
        const hook = githubHook('x'.repeat(count % 8 === 7 ? 300_000 : 100));
        const result = await send(caddy, hook);
        if (result === 201) hooks.push(hook);
        else failures.push(`Caddy ${caddy.version}, ${name}: ${result}`);
        await setTimeout(10);
      }
    }),
  );
  const hundredMore = () => {
    const goal = hooks.length + 100;
    return waitUntil('more hooks are accepted', node, () => hooks.length >= goal || failures.length > 0);
  };
  await hundredMore();
  node.child.kill();
  await node.ended;
  await startNode();
  await hundredMore();
  sending = false;
  await Promise.all(senders);
  assert.deepEqual([...new Set(failures)], []);
  await assertDelivered(hooks);
}

/**
 * A killed node gives no warning, so these hooks arrive before a health check has failed.
 * @param {Caddy[]} caddies
 */
async function holdsHooksAfterACrash(caddies) {
  node.child.kill('SIGKILL');
  await node.ended;
  const held = caddies.flatMap((caddy) =>
    Object.entries(SENDERS).map(async ([name, send]) => {
      const hook = githubHook('x'.repeat(1_000_000));
      return { hook, sender: `Caddy ${caddy.version}, ${name}`, result: await send(caddy, hook) };
    }),
  );
  await startNode();
  const sent = await Promise.all(held);
  for (const { sender, result } of sent) assert.equal(result, 201, `${sender}: ${result}`);
  await assertDelivered(sent.map(({ hook }) => hook));
}

/** @param {Caddy[]} caddies */
async function letsConsumersPullFromADrainingNode(caddies) {
  const admin = { authorization: `Bearer ${fs.readFileSync(path.join(work, 'data/admin.token'), 'utf8').trim()}` };
  assert((await fetch(`http://127.0.0.1:${operatorPort}/api/v1/drain`, { method: 'POST', headers: admin })).ok);
  await waitUntil('the node is not ready', node, async () => (await readiness()) === 503);
  // Several health checks, which Caddy does not report in the same way in every version.
  await setTimeout(1000);
  const headers = { authorization: `Bearer ${PULL_TOKEN}` };
  for (const caddy of caddies) {
    assert.equal(await request(caddy, '/pull/default/office/worker', { headers }, '{"max":1}'), 200);
  }
}

/**
 * A hook would be held for a minute, so these take a route that fails at once.
 * @param {Caddy[]} caddies
 */
async function logsNoTokenWhileTheNodeIsDown(caddies) {
  node.child.kill('SIGKILL');
  await node.ended;
  for (const caddy of caddies) {
    const logged = caddy.process.log().length;
    const headers = { 'x-gitlab-token': 'canary' };
    assert.equal(await request(caddy, '/pull/canary?token=canary', { headers }, '{}'), 502);
    await waitUntil('Caddy has logged it', caddy.process, () => caddy.process.log().includes('"status":502', logged));
    assert.doesNotMatch(caddy.process.log(), /canary/);
  }
}

await main(
  async () => {
    fs.writeFileSync(path.join(work, 'application.yml'), settingsOf('docs/guides/https.md', consumer.port));
    fs.writeFileSync(path.join(work, 'more.yml'), MORE_SOURCES);
    await startNode();
    const caddies = [await startCaddy('caddy'), await startCaddy(condaTool('caddy'))];
    const named = /image: \S+\/caddy:(\S+)/.exec(fs.readFileSync(path.join(ROOT, 'compose.server.yml'), 'utf8'))?.[1];
    assert(caddies[1].version.includes(`${named}.`), `compose.server.yml names Caddy ${named}, not ${caddies[1].version}`);
    for (const caddy of caddies) {
      await passesTheSendersAddress(caddy);
      await servesNothingOfTheOperatorPort(caddy);
      await passesALargeBody(caddy);
      await passesUnusualMediaTypes(caddy);
    }
    await losesNothingInARestart(caddies);
    await holdsHooksAfterACrash(caddies);
    await letsConsumersPullFromADrainingNode(caddies);
    await logsNoTokenWhileTheNodeIsDown(caddies);
    const versions = caddies.map(({ version }) => version).join(' and ');
    console.log(`try-caddy: ${consumer.bodies.size} hooks passed Caddy ${versions}, and a restart lost none`);
  },
  () => fs.rmSync(work, { recursive: true, force: true, maxRetries: 5 }),
);
