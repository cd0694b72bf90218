// Sends every example of @octokit/webhooks-examples through a stock nginx to the jar, signed, once
// as JSON and once form-encoded. An HTTP sink with a body filter and two NATS sinks on one stream
// must each receive exactly what they should. All servers are its own, on loopback.
// The same node then must have recovered the events of github-outage.js.
//
//   node .ci/tools/try-github.js [JAR]      target/highwater.jar unless given
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createHash, createHmac, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from 'nats';
import { listen } from './deployment.js';
import { sendDuringOutage } from './github-outage.js';

/** @typedef {{id: string, event: string, type: string, body: Buffer, matchesFilter: boolean}} Hook */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SECRET = 'not-a-real-secret';
const ACTIONS = ['opened', 'created'];
// Node represents a header value as one character per byte.
const REGION = Buffer.from('São Paulo').toString('latin1');
// NATS headers are ASCII, so the sink sends the same bytes as an RFC 2047 encoded word.
const NATS_REGION = '=?UTF-8?B?U8OjbyBQYXVsbw==?=';
const CLIENTS = 8;
const TIMEOUT_MS = 180_000;

const work = fs.mkdtempSync(path.join(os.tmpdir(), 'highwater-github-'));
/** @type {import('node:child_process').ChildProcess[]} */
const children = [];

/** @returns {Generator<Hook>} the examples for github.com and for each Enterprise Server version */
function* examples() {
  const directory = path.join(ROOT, '.ci/tools/node_modules/@octokit/webhooks-examples');
  const files = fs.readdirSync(directory).map((name) => path.join(directory, name, 'index.json'));
  for (const file of files.filter(fs.existsSync)) {
    for (const event of JSON.parse(fs.readFileSync(file, 'utf8'))) {
      for (const example of event.examples) {
        const payload = JSON.stringify(example);
        const matchesFilter = ACTIONS.includes(example.action);
        for (const [type, text] of [
          ['application/json', payload],
          ['application/x-www-form-urlencoded', new URLSearchParams({ payload }).toString()],
        ]) {
          yield { id: randomUUID(), event: event.name, type, body: Buffer.from(text), matchesFilter };
        }
      }
    }
  }
}

/**
 * @param {() => boolean | Promise<boolean>} condition
 * @param {() => string} failure
 */
async function waitUntil(condition, failure) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await condition())) {
    assert(Date.now() < deadline && children.every(isRunning), failure());
    await setTimeout(100);
  }
}

/** @param {import('node:child_process').ChildProcess} child */
function isRunning(child) {
  return child.exitCode === null && child.signalCode === null;
}

/**
 * Starts a server and waits until its output matches.
 * @param {string} command
 * @param {string[]} args
 * @param {RegExp} ready
 * @returns {Promise<string>} its output so far
 */
async function start(command, args, ready) {
  const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin`, AWS_EC2_METADATA_DISABLED: 'true' };
  const log = path.join(work, `${path.basename(command)}.log`);
  const output = fs.openSync(log, 'a');
  const child = spawn(command, args, { cwd: work, env, stdio: ['ignore', output, output] });
  await once(child, 'spawn');
  children.push(child);
  const read = () => fs.readFileSync(log, 'utf8');
  await waitUntil(() => ready.test(read()), () => `${command} did not start:\n${read()}`);
  return read();
}

/**
 * @param {string} log
 * @param {string} label what precedes the address
 */
function portAfter(log, label) {
  return Number(new RegExp(`${label}\\S*:(\\d+)`).exec(log)?.[1] ?? assert.fail(`No "${label}" in:\n${log}`));
}

/**
 * @param {number} sinkPort
 * @param {number} natsPort
 * @param {string[]} sources more sources, as lines of YAML
 */
async function startHighwater(sinkPort, natsPort, sources) {
  fs.writeFileSync(path.join(work, 'application.yml'), `
server: {port: 0, address: 127.0.0.1}
management.server.port: 0
highwater:
  shutdown: {grace: 0s}
  sources:
    ${sources.join('\n    ')}
    github:
      type: github
      secrets: [${SECRET}]
      sinks:
        - {name: filtered, type: http, url: "http://127.0.0.1:${sinkPort}/", filter: [{body: $.action, in: [${ACTIONS}]}]}
        - {name: first, type: nats, url: "nats://127.0.0.1:${natsPort}", subject: hooks.first}
        - {name: second, type: nats, url: "nats://127.0.0.1:${natsPort}", subject: hooks.second}
`);
  const jdk = execFileSync(path.join(ROOT, '.ci/find-jdk'), { encoding: 'utf8' }).trim();
  const jar = path.resolve(process.argv[2] ?? path.join(ROOT, 'target/highwater.jar'));
  const args = ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-jar', jar];
  const log = await start(`${jdk}/bin/java`, args, /^(?=.*Post to )(?=.*Operators: )/s);
  return { publicPort: portAfter(log, 'Post to '), operatorPort: portAfter(log, 'Operators: ') };
}

/**
 * Apart from proxy_pass, the settings only let nginx run as any user in a temporary directory.
 * @param {number} upstream
 */
async function startNginx(upstream) {
  const probe = http.createServer();
  const port = await listen(probe);
  await once(probe.close(), 'close');
  // Started as root, nginx runs its worker as another user, who buffers request bodies here.
  fs.chmodSync(work, 0o711);
  fs.writeFileSync(path.join(work, 'nginx.conf'), `
daemon off;
pid nginx.pid;
error_log stderr notice;
events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  server {
    listen 127.0.0.1:${port};
    location / { proxy_pass http://127.0.0.1:${upstream}; }
  }
}
`);
  await start('nginx', ['-p', work, '-c', 'nginx.conf'], /start worker process/);
  return port;
}

/**
 * @param {number} port
 * @param {Hook} hook
 */
async function send(port, hook) {
  const response = await fetch(`http://127.0.0.1:${port}/webhooks/github`, {
    method: 'POST',
    body: hook.body,
    headers: {
      'content-type': hook.type,
      'x-github-event': hook.event,
      'x-github-delivery': hook.id,
      'x-hub-signature-256': `sha256=${createHmac('sha256', SECRET).update(hook.body).digest('hex')}`,
      'cf-region': REGION,
    },
  });
  const text = await response.text();
  assert(response.ok, `${hook.event} as ${hook.type} got ${response.status}: ${text}`);
}

/**
 * @param {Uint8Array} body
 * @param {unknown[]} headers
 */
function fingerprint(body, ...headers) {
  return [...headers, createHash('sha256').update(body).digest('hex')].join(' ');
}

/**
 * @param {string} sink
 * @param {string[]} received fingerprints
 * @param {Hook[]} hooks what it should have received, once each
 * @param {string} region the value of cf-region as that sink carries it
 */
function compare(sink, received, hooks, region) {
  const missing = new Set(hooks.map((hook) => fingerprint(hook.body, hook.id, hook.event, hook.type, region)));
  const unexpected = received.filter((message) => !missing.delete(message));
  console.log(`${sink}: ${hooks.length} expected, ${missing.size} missing, ${unexpected.length} unexpected`);
  if (hooks.length === 0 || missing.size > 0 || unexpected.length > 0) {
    console.error({ missing: [...missing].slice(0, 2), unexpected: unexpected.slice(0, 2) });
    process.exitCode = 1;
  }
}

async function check() {
  /** @type {Record<string, string[]>} */
  const received = { http: [], 'hooks.first': [], 'hooks.second': [] };
  const sink = http.createServer(async (request, response) => {
    const names = ['x-github-delivery', 'x-github-event', 'content-type', 'cf-region'];
    received.http.push(fingerprint(await buffer(request), ...names.map((name) => request.headers[name])));
    response.writeHead(204).end();
  });
  const natsLog = await start('nats-server', ['-js', '-sd', 'nats', '-a', '127.0.0.1', '-p', '-1'], /Server is ready/);
  const natsPort = portAfter(natsLog, 'client connections on ');
  const nats = await connect({ servers: `127.0.0.1:${natsPort}`, reconnect: false });
  const { streams } = await nats.jetstreamManager({ timeout: TIMEOUT_MS });
  await streams.add({ name: 'hooks', subjects: ['hooks.*'] });
  const outage = await sendDuringOutage(work, listen);
  const { publicPort, operatorPort } = await startHighwater(await listen(sink), natsPort, outage.sources);
  const port = await startNginx(publicPort);
  outage.end(port);

  const hooks = [...examples()];
  const unsent = hooks.values();
  await Promise.all(Array.from({ length: CLIENTS }, async () => {
    for (const hook of unsent) {
      await send(port, hook);
    }
  }));
  console.log(`${hooks.length} hooks accepted`);
  const token = fs.readFileSync(path.join(work, 'data/admin.token'), 'utf8').trim();
  await waitUntil(() => outage.isRecovered(operatorPort, token), () => 'Missed hooks were not recovered');
  await waitUntil(async () => {
    const response = await fetch(`http://127.0.0.1:${operatorPort}/actuator/health`);
    return JSON.parse(await response.text()).components.dispatch.details.backlog === 0;
  }, () => 'Deliveries are still pending');
  outage.check();

  const { state } = await streams.info('hooks');
  for (let seq = 1; seq <= state.last_seq; seq++) {
    const { subject, data, header } = await streams.getMessage('hooks', { seq });
    const names = ['http-x-github-delivery', 'http-x-github-event', 'content-type', 'http-cf-region'];
    received[subject].push(fingerprint(data, ...names.map((name) => header.get(name))));
  }
  compare('HTTP sink', received.http, hooks.filter((hook) => hook.matchesFilter), REGION);
  compare('First NATS sink', received['hooks.first'], hooks, NATS_REGION);
  compare('Second NATS sink', received['hooks.second'], hooks, NATS_REGION);
  const client = path.join(ROOT, '.ci/tools/try-client.js');
  execFileSync(process.execPath, [client, `http://127.0.0.1:${operatorPort}`], { stdio: 'inherit', env: { ...process.env, HIGHWATER_TOKEN: token } });
}

try {
  const signalled = ['SIGINT', 'SIGTERM'].map((name) => once(process, name).then(() => assert.fail(name)));
  await Promise.race([check(), ...signalled]);
} catch (error) {
  console.error(error);
  process.exitCode = 1;
}
for (const child of children.reverse()) {
  if (child.kill()) {
    await once(child, 'exit');
  }
}
fs.rmSync(work, { recursive: true });
process.exit();
