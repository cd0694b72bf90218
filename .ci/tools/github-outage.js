// The recovery part of try-github.js. A repository, an Enterprise Server organization and an app
// send events before Highwater runs. Each must then reach the sink under one id.
import assert from 'node:assert/strict';
import { generateKeyPairSync, randomUUID, verify } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { loadDescription } from './github-description.js';
import { GitHubWebhook } from './github-webhook.js';

const SECRET = 'not-a-real-secret';
const TOKEN = 'not-a-real-token';
const APP_KEYS = generateKeyPairSync('rsa', { modulusLength: 2048 });

/** @param {string} token */
function checkToken(token) {
  assert.equal(token, TOKEN);
}

/** @param {string} token */
function checkJwt(token) {
  const [header, claims, signature] = token.split('.').map((part) => Buffer.from(part, 'base64url'));
  assert(verify('sha256', Buffer.from(token.slice(0, token.lastIndexOf('.'))), APP_KEYS.publicKey, signature));
  assert.equal(JSON.parse(header.toString()).alg, 'RS256');
  const { iss, iat, exp } = JSON.parse(claims.toString());
  const now = Date.now() / 1000;
  assert(iss === '12' && iat <= now && exp > now && exp <= now + 600, `Wrong claims: ${claims}`);
}

/**
 * Sends the events to a server that drops every connection.
 * @param {string} work a directory for the app's key
 * @param {(server: http.Server) => Promise<number>} listen
 */
export async function sendDuringOutage(work, listen) {
  fs.writeFileSync(`${work}/app.pem`, APP_KEYS.privateKey.export({ type: 'pkcs1', format: 'pem' }));
  const cloud = loadDescription('api.github.com');
  const byToken = { 'hook-id': 7, token: TOKEN };
  // Highwater asks for redeliveries before its port is known here.
  const outage = new EventEmitter();
  const reachable = once(outage, 'end');
  const cases = [
    { name: 'repository', events: 500, root: '', path: '/repos/acme/shop/hooks/7', describe: cloud,
      authenticate: checkToken, settings: { repository: 'acme/shop', ...byToken } },
    { name: 'organization', events: 20, root: '/api/v3', path: '/api/v3/orgs/acme/hooks/7',
      describe: loadDescription('ghes-3.19'), authenticate: checkToken, settings: { organization: 'acme', ...byToken } },
    { name: 'app', events: 20, root: '', path: '/app/hook', describe: cloud,
      authenticate: checkJwt, settings: { 'app-id': 12, 'private-key': `file:${work}/app.pem` } },
  ].map((one) => ({ ...one, webhook: new GitHubWebhook({ ...one, secret: SECRET, reachable }) }));

  /** @type {Map<unknown, Set<unknown>>} the hook ids under which each event has arrived */
  const arrived = new Map();
  const sinkPort = await listen(http.createServer((request, response) => {
    arrived.get(request.headers['x-github-delivery'])?.add(request.headers['webhook-id']);
    response.writeHead(204).end();
  }));
  const downPort = await listen(http.createServer((request) => request.socket.destroy()));
  const sources = [];
  for (const { name, events, root, settings, webhook } of cases) {
    webhook.target = `http://127.0.0.1:${downPort}/`;
    for (let i = 0; i < events; i++) {
      const guid = randomUUID();
      arrived.set(guid, new Set());
      await webhook.send(guid);
    }
    const baseUrl = `http://127.0.0.1:${await listen(webhook.server)}${root}`;
    sources.push(`${name}: ${JSON.stringify({
      type: 'github',
      secrets: [SECRET],
      recovery: { ...settings, 'base-url': baseUrl, interval: '2s', pause: '0s' },
      sinks: [{ name: 'out', type: 'http', url: `http://127.0.0.1:${sinkPort}/` }],
    })}`);
  }

  return {
    /** One line of YAML for each source. */
    sources,

    /** @param {number} port where hooks go from now on */
    end(port) {
      for (const { name, webhook } of cases) {
        webhook.target = `http://127.0.0.1:${port}/webhooks/${name}`;
      }
      outage.emit('end');
    },

    /** @param {number} operatorPort @param {string} token */
    async isRecovered(operatorPort, token) {
      assert.deepEqual(cases.flatMap(({ webhook }) => webhook.violations.slice(0, 1)), []);
      for (const { name, events } of cases) {
        const response = await fetch(`http://127.0.0.1:${operatorPort}/api/v1/tenants/default/sources/${name}/recovery`, {
          headers: { authorization: `Bearer ${token}` },
        });
        if (JSON.parse(await response.text()).recovered !== events) {
          return false;
        }
      }
      return true;
    },

    /** Call when no delivery is pending. */
    check() {
      const wrong = [...arrived.values()].filter((ids) => ids.size !== 1).length;
      const requests = cases.reduce((sum, { webhook }) => sum + webhook.requested.length, 0);
      console.log(`Recovery: ${arrived.size} missed, ${requests} redeliveries, ${wrong} not under exactly one id`);
      assert.equal(wrong, 0);
      assert.equal(requests, arrived.size);
    },
  };
}
