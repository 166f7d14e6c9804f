import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { simulate } from '../../src/engine/run/simulation.ts'
import { explain } from '../../src/index.ts'
import { loadProtocolFileText } from '../../src/loading/protocolCode.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { EXAMPLE_SOURCES, readExampleSource } from '../../src/protocols/custom/examples.ts'
import { publicScenario, publicText } from '../support/scenarios.ts'

/** The upgrade recognizes this code by its SHA-256, so a test passes only if it is the released code. */
const RELEASED = JSON.parse(readFileSync(new URL('exampleProtocols.json', import.meta.url), 'utf8'))

test.each(Object.keys(RELEASED))('the released %s gets today’s code, unless it was edited', (name) => {
  const [released, current] = [RELEASED[name], readExampleSource(EXAMPLE_SOURCES[name] ?? { file: name })]
  expect(released).not.toBe(current)
  expect(loadProtocolFileText(released)).toBe(current)
  expect(loadProtocolFileText(released.replaceAll('\n', '\r\n'))).toBe(current)
  expect(loadProtocolFileText(`${released}// edited`)).toBe(`${released}// edited`)
})

test.each(Object.keys(EXAMPLE_SOURCES).filter((name) => EXAMPLE_SOURCES[name].file in RELEASED))(
  'a stored copy of %s keeps its result, its key steps and its conclusion',
  { tags: ['slow'] },
  async (name) => {
    const [protocol, current] = [getLoadedProtocol('custom'), publicScenario(name)]
    const config = { source: RELEASED[name] ?? RELEASED[EXAMPLE_SOURCES[name].file] }
    // Two-phase commit has gained an end condition, which is the only new field.
    const { SomeNodeDecides: _added, ...properties } = simulate(protocol, current).properties
    expect(simulate(protocol, { ...current, config })).toEqual({ ...simulate(protocol, current), properties })
    expect(await explain({ ...JSON.parse(publicText(name)), config })).toEqual(await explain(publicText(name)))
  },
)

test('a stored protocol file keeps its conclusion', async () => {
  expect(await explain(RELEASED['paxos.js'])).toEqual(await explain(readExampleSource({ file: 'paxos.js' })))
})
