import { readFileSync } from 'node:fs'
import zlib from 'node:zlib'
import { deflateSync, zlibSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { hashEventName } from '../../../src/engine/run/eventHash.ts'
import { runAndTraceEvents } from '../../../src/engine/run/runTrace.ts'
import { stableNameOfStep } from '../../../src/engine/run/stableNamesOfSteps.ts'
import { type Scenario, toScenarioDocument } from '../../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../src/narration/registry.ts'
import { type BranchDefinition, BranchTree } from '../../../src/store/session/branchTree.ts'
import { formatLink, type LinkError, parseLink } from '../../../src/store/url/link.ts'
import { resolveLink } from '../../../src/store/url/resolveLink.ts'
import { compressForUrl, decompressFromUrl } from '../../../src/store/url/urlCompression.ts'
import { parseScenario } from '../../support/parseScenario.ts'

const join50 = load('chord-join-50')
const own = { builtIn: undefined } as const
const crash = (node: number, at_step: number): BranchDefinition => ({
  parent: 0,
  action: { do: 'crash', node, at_step },
})

function load(name: string): Scenario {
  const parsed = parseScenario(readFileSync(`public/scenarios/${name}.json`, 'utf8'), scenarioFormats)
  if (!parsed.ok) throw new Error(parsed.errors[0]?.text)
  return parsed.scenario
}

function treeOf(scenario: Scenario, origins: readonly BranchDefinition[]): BranchTree {
  return origins.reduce((tree, origin) => tree.addBranch(origin), BranchTree.of(getLoadedProtocol('chord'), scenario))
}

function linkOf(scenario: Scenario, origins: readonly BranchDefinition[] = [], branch = 0, cursor = 3): string {
  const path = formatLink({ source: own, scenario, tree: treeOf(scenario, origins), branch, cursor })
  if (path === undefined) throw new Error('too large')
  return path
}

function problemOf(path: string): LinkError {
  const result = parseLink(path)
  if (result.ok) throw new Error(`${path} was read`)
  return result.problem
}

const textOf = ({ title, lines }: LinkError) => [title, ...lines]

function base64Url(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64url')
}

describe('a link to a built-in scenario', () => {
  test('is short and readable', () => {
    const target = { source: { builtIn: 'chord-join-50' }, scenario: join50, tree: treeOf(join50, []) }
    expect(formatLink({ ...target, branch: 0, cursor: 8 })).toBe('/chord/chord-join-50/8')
  })

  test.each([
    ['', undefined, { kind: 'first' }, 0],
    ['/', undefined, { kind: 'first' }, 0],
    ['/chord', 'chord', { kind: 'first' }, 0],
    ['/chord/', 'chord', { kind: 'first' }, 0],
    ['/chord/chord-join-50', 'chord', { kind: 'builtIn', name: 'chord-join-50' }, 0],
    ['/chord/chord-join-50/12', 'chord', { kind: 'builtIn', name: 'chord-join-50' }, 12],
  ])('%j is parsed', (path, lab, scenario, cursor) => {
    const link = { lab, scenario, cursor, event: undefined, branches: [], branch: 0, version: undefined }
    expect(parseLink(path === '' ? '/' : path)).toEqual({ ok: true, link })
  })

  test.each([
    'chord/chord-join-50',
    '/chord/chord-join-50/x',
    '/chord/chord-join-50/-1',
    '/chord/chord-join-50/1.5',
    '/chord/chord-join-50/1e3',
    '/chord/chord-join-50/9999999999',
    '/chord/../secret/1',
    '/chord/%2e%2e/1',
    '/chord/chord-join-50?at=8',
    '/CHORD/chord-join-50/1',
    '/chord/chord-join-50/1/abc!/d',
    '/chord/chord-join-50/1/####',
  ])('%j is rejected', (path) => {
    expect(problemOf(path).kind).toBe('invalid')
  })
})

describe('a link that contains its scenario', () => {
  test('restores the scenario, the branches and the step', () => {
    const origins = [crash(58, 5), { parent: 1, action: { do: 'recover', node: 58, at_step: 7 } }]
    const result = parseLink(linkOf(join50, origins, 2, 9))
    expect(result).toEqual({
      ok: true,
      link: {
        lab: 'chord',
        scenario: { kind: 'own', scenario: join50 },
        cursor: 9,
        event: undefined,
        branches: origins,
        branch: 2,
        version: 2,
      },
    })
  })

  test('is rejected with the validation errors if its scenario is invalid', () => {
    const wrong = { ...join50, actions: [{ do: 'join', node: 99, via: 15 }] }
    const found = problemOf(linkOf(wrong))
    expect(found.kind).toBe('invalid')
    expect(found.lines[0]).toMatch(/^actions\[0\]\.node: .*\b0\b.*\b63.*99/)
    expect(found.lines).toMatchInlineSnapshot(`
      [
        "actions[0].node: expected an identifier from 0 to 63, got 99",
        "Copy the link again, or ask the sender for the scenario file.",
      ]
    `)
  })

  test('is rejected if its path names a different lab', () => {
    expect(problemOf(linkOf(join50).replace('/chord/', '/quorum/')).kind).toBe('invalid')
  })

  test('is not created if the scenario is too large for a link', () => {
    // Pseudo-random numbers compress poorly, to about 3 bytes each.
    const nodes = Array.from({ length: 60_000 }, (_, i) => (i * 2654435761) % 2 ** 32)
    const large = { ...join50, config: { bits: 32, nodes } }
    const tree = treeOf(large, [])
    expect(formatLink({ source: own, scenario: large, tree, branch: 0, cursor: 0 })).toBeUndefined()
  })
})

describe('a link from a newer version', () => {
  test.each([
    ['its scenario', `/chord/~${compressForUrl({ v: 3, scenario: {}, more: 1 })}/3`],
    ['its branches', `/chord/chord-join-50/3/${compressForUrl({ v: 3, tree: [] })}`],
    ['the format of its scenario', `/chord/~${compressForUrl({ v: 1, scenario: { schema: 'clusterscope/2' } })}`],
  ])('is recognized by %s', (_, path) => {
    expect(problemOf(path).kind).toBe('newer')
    expect(textOf(problemOf(path))).toMatchSnapshot()
  })
})

describe('a damaged link', () => {
  const whole = linkOf(join50)
  const packed = whole.split('/')[2] as string

  test('that is truncated is reported as incomplete', () => {
    const problem = problemOf(whole.slice(0, -40))
    expect(problem.kind).toBe('truncated')
    expect(textOf(problem)).toMatchInlineSnapshot(`
      [
        "This link is incomplete",
        "Part of the link (the scenario) is incomplete.",
        "Copy the whole link again, or ask the sender for the scenario file.",
      ]
    `)
  })

  test('with any one character changed is rejected, or parses to the same result', { tags: ['slow'] }, () => {
    let refused = 0
    for (let at = 1; at < packed.length - 1; at++) {
      const other = packed[at] === 'A' ? 'B' : 'A'
      const path = `/chord/${packed.slice(0, at)}${other}${packed.slice(at + 1)}/3`
      const result = parseLink(path)
      if (result.ok) expect(result, `character ${at}`).toEqual(parseLink(whole))
      else refused++
    }
    expect(refused).toBeGreaterThan(0.9 * packed.length)
  })

  test.each([
    ['deflate without a checksum', deflateSync(new TextEncoder().encode('{"v":1}'))],
    ['text that is not UTF-8', zlibSync(new Uint8Array([34, 255, 254, 34]))],
    ['text that is not JSON', zlibSync(new TextEncoder().encode('{v:1}'))],
    ['a list', zlibSync(new TextEncoder().encode('[1]'))],
    ['null', zlibSync(new TextEncoder().encode('null'))],
    ['an unknown field', zlibSync(new TextEncoder().encode('{"v":1,"scenario":{},"x":1}'))],
    ['a missing version', zlibSync(new TextEncoder().encode('{"scenario":{}}'))],
    ['a version that is text', zlibSync(new TextEncoder().encode('{"v":"2","scenario":{}}'))],
    ['a prototype', zlibSync(new TextEncoder().encode('{"v":1,"scenario":{"__proto__":{}}}'))],
    ['nesting that overflows the stack', zlibSync(new TextEncoder().encode(nested(100_000)))],
  ])('that packs %s is rejected', (_, bytes) => {
    expect(['invalid', 'truncated']).toContain(problemOf(`/chord/~${base64Url(bytes)}/3`).kind)
  })
})

describe('size limits', () => {
  test('a link of more than 200,000 characters is rejected without being parsed', () => {
    const problem = problemOf(`/chord/~${'A'.repeat(200_000)}/3`)
    expect(problem.kind).toBe('tooLarge')
    expect(problem.lines[0]).toMatch(/200,010.*200,000/)
    expect(textOf(problem)).toMatchInlineSnapshot(`
      [
        "This link is too long",
        "The link has 200,010 characters, but the limit is 200,000.",
        "Ask the sender for the scenario file, and open the file instead.",
      ]
    `)
  })

  test('a deflate bomb is inflated no further than the limit', { tags: ['slow'] }, () => {
    const bomb = base64Url(zlib.deflateSync(new Uint8Array(140_000_000), { level: 9 }))
    expect(bomb.length).toBeLessThan(200_000)
    const before = process.memoryUsage().arrayBuffers
    expect(problemOf(`/chord/~${bomb}/3`).kind).toBe('tooLarge')
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(60_000_000)
    expect(decompressFromUrl(bomb, 1000)).toEqual({ ok: false, reason: 'tooLarge' })
  })

  test('packed data that inflates beyond the limit is rejected', () => {
    expect(decompressFromUrl(compressForUrl('a'.repeat(100_000)), 1000)).toEqual({ ok: false, reason: 'tooLarge' })
  })

  test('a link with more than 200 branches is neither parsed nor created', () => {
    const origins = Array.from({ length: 201 }, () => crash(58, 5))
    const path = `/chord/chord-join-50/3/${compressForUrl({ v: 1, branches: origins, current: 0 })}`
    expect(problemOf(path).lines[0]).toMatch(/201.*200/)
    expect(problemOf(path).lines[0]).toMatchInlineSnapshot(`"The link has 201 runs, but the limit is 200."`)
    const target = { source: own, scenario: join50, tree: treeOf(join50, origins), branch: 0, cursor: 0 }
    expect(formatLink(target)).toBeUndefined()
  })
})

describe('the branches of a link', () => {
  const withBranches = (branches: unknown, current: unknown = 0) =>
    problemOf(`/chord/chord-join-50/3/${compressForUrl({ v: 1, branches, current })}`)

  test.each([
    ['not a list', 7],
    ['null', [null]],
    ['their own parents', [{ parent: 1, action: { do: 'heal', at_step: 1 } }]],
    ['missing their branching action', [{ parent: 0, action: { do: 'heal' } }]],
    ['beyond the length of any recording', [{ parent: 0, action: { do: 'heal', at_step: 600_001 } }]],
    ['extended with unknown fields', [{ parent: 0, action: { do: 'heal', at_step: 1 }, x: 1 }]],
  ])('that are %s are rejected', (_, branches) => {
    expect(withBranches(branches).kind).toBe('invalid')
    expect(withBranches(branches).lines[0]).toMatchSnapshot()
  })

  test.each([2, -1, 0.5, '1', null])(
    'are rejected if the current branch is %j and there is only one branch',
    (current) => {
      const problem = withBranches([crash(58, 5)], current)
      expect(problem.kind).toBe('invalid')
      expect(problem.lines[0]).toMatchSnapshot()
    },
  )

  const targetWith = (branches: readonly unknown[]) => {
    const result = parseLink(`/chord/chord-join-50/3/${compressForUrl({ v: 2, branches, current: 0 })}`)
    if (!result.ok) throw new Error('the link was not read')
    return resolveLink(result.link, join50, 'chord-join-50')
  }

  test('are validated against their scenario', async () => {
    expect(await targetWith([crash(58, 5)])).toMatchObject({ hasUnmatchedActions: false })
    expect(await targetWith([crash(99, 5)])).toMatchObject({
      kind: 'invalid',
      lines: [expect.stringMatching(/^actions\[3\]\.node: .*\b0\b.*\b63.*99/), expect.any(String)],
    })
    const unknown = { parent: 0, action: { do: 'explode', at_step: 1 } }
    expect(await targetWith([unknown])).toMatchObject({ kind: 'invalid' })
  })

  test('fork at the last step if the run has become shorter', async () => {
    const target = await targetWith([crash(58, 5000)])
    if ('kind' in target) throw new Error(target.title)
    expect(target.tree.origins[0]?.action.at_step).toBe(16)
    expect(target.hasUnmatchedActions).toBe(true)
  })

  test('from the first release keep their event and message in a user’s job, although each map task now takes one more step', async () => {
    const own = load('mapreduce-word-count')
    const run = runAndTraceEvents(getLoadedProtocol('mapreduce'), own, 1000)
    const later = run.steps.flatMap(({ input }, i) => (input?.kind === 'mapped' ? [i + 1] : []))
    const rose = run.messages.find(({ message }) => message.piece?.data === 'rose\t3\n')
    expect(later).toHaveLength(4)
    const branches = [
      { parent: 0, action: { do: 'drop', message: rose.id - later.length, at_step: rose.sentStep - 4 } },
    ]
    const path = `/mapreduce/~${compressForUrl({ v: 1, scenario: toScenarioDocument(own) })}/${later[0]}/${compressForUrl({ v: 1, branches, current: 0 })}`
    const result = parseLink(path)
    if (!result.ok) throw new Error('the link was not read')
    const target = await resolveLink(result.link, own, undefined)
    if ('kind' in target) throw new Error(target.title)
    expect(target.event).toBe(hashEventName(stableNameOfStep(run, later[0] + 1) as string))
    expect(target.tree.origins[0]?.action).toMatchObject({ message: rose.id, at_step: rose.sentStep })
  })

  test('get the default values for their actions, as a file does', async () => {
    const scenario = load('quorum-put-k14')
    const path = `/quorum/quorum-put-k14/0/${compressForUrl({
      v: 1,
      branches: [{ parent: 0, action: { do: 'refuse', node: 'N1', at_step: 0 } }],
      current: 1,
    })}`
    const result = parseLink(path)
    if (!result.ok) throw new Error('the link was not read')
    const target = await resolveLink(result.link, scenario, 'quorum-put-k14')
    if ('kind' in target) throw new Error(target.title)
    expect(target.tree.origins[0]?.action).toMatchObject({ do: 'refuse', count: 1 })
  })
})

function nested(depth: number): string {
  return `{"v":1,"scenario":${'['.repeat(depth)}${']'.repeat(depth)}}`
}
