// Generates a TypeScript client from a running node's OpenAPI document, compiles a program against
// it, and runs that program, which creates, reads and deletes a source.
//
//   HIGHWATER_TOKEN=... node .ci/tools/try-client.js OPERATOR_URL
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const MODULES = fileURLToPath(new URL('node_modules', import.meta.url));
const baseUrl = process.argv[2] ?? assert.fail('Usage: try-client.js OPERATOR_URL');
const headers = { authorization: `Bearer ${process.env.HIGHWATER_TOKEN ?? assert.fail('Set HIGHWATER_TOKEN')}` };

const PROGRAM = `
import * as api from './api.js';

api.defaults.baseUrl = ${JSON.stringify(baseUrl)};
api.defaults.headers = ${JSON.stringify(headers)};

// @ts-expect-error: the types know which settings belong to which sink.
const misplaced: api.SinkSettings = { name: 'a', type: 'http', url: 'u', topic: 't' };
// @ts-expect-error: and which providers exist.
const misspelt: api.SourceSettings = { type: 'strype', sinks: [] };

// No hook is sent, so the sinks are never contacted.
await api.createSources('default', 'generated', {
  type: 'stripe',
  secrets: ['whsec_generated'],
  'rate-limit': { 'hooks-per-second': 5 },
  sinks: [
    { name: 'app', type: 'http', url: 'http://127.0.0.1/', retry: { attempts: 3 }, filter: [{ body: 'type', in: ['a'] }] },
    { name: 'stream', type: 'redis', url: ['redis://127.0.0.1'], stream: 'hooks' },
  ],
});
const source = await api.getSources('default', 'generated');
await api.deleteSources('default', 'generated', { ifMatch: '"' + source.revision + '"' });
console.log(JSON.stringify(source.settings));
`;

// Below node_modules, so that the client finds its runtime.
const work = fs.mkdtempSync(path.join(MODULES, '.client-'));

/** @param {string[]} args */
const node = (...args) => execFileSync(process.execPath, args, { cwd: work, encoding: 'utf8' });

try {
  const response = await fetch(`${baseUrl}/api/openapi.json`, { headers });
  fs.writeFileSync(path.join(work, 'openapi.json'), await response.text());
  fs.writeFileSync(path.join(work, 'package.json'), '{"type": "module"}');
  fs.writeFileSync(path.join(work, 'main.ts'), PROGRAM);
  const compilerOptions = { strict: true, skipLibCheck: true, target: 'es2022', module: 'preserve', types: [] };
  fs.writeFileSync(path.join(work, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['main.ts', 'api.ts'] }));
  node('../.bin/oazapfts', '--optimistic', 'openapi.json', 'api.ts');
  node('../.bin/tsc');
  const { type, secrets, sinks } = JSON.parse(node('main.js'));
  assert.deepEqual([type, secrets, sinks[0].retry.attempts, sinks[1].stream], ['stripe', 1, '3', 'hooks']);
  console.log('The generated client created a source');
} finally {
  fs.rmSync(work, { recursive: true });
}
