/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { validateScenario } from '../../src/engine/scenario/parse.ts'
import { type Scenario, type ScenarioAction, toScenarioDocument } from '../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, scenarioFormats } from '../../src/narration/registry.ts'
import { type BranchDefinition, BranchTree } from '../../src/store/session/branchTree.ts'
import { formatLink, parseLink } from '../../src/store/url/link.ts'
import { compressForUrl, decompressFromUrl } from '../../src/store/url/urlCompression.ts'
import { inputCount } from '../support/inputCount.ts'
import { publicScenario, publicScenarioNames } from '../support/scenarios.ts'

/** Generates a branch and step anywhere in a tree of user actions, as they can arise on the page. */
const linkTargetsIn = (names: readonly string[]) =>
  fc
    .record({
      built: fc.constantFrom(...names).map((name) => ({ name, scenario: publicScenario(name) })),
      isOwn: fc.boolean(),
      seed: fc.nat(),
      title: fc.string({ maxLength: 60, unit: 'grapheme' }),
      interventions: fc.array(fc.record({ parent: fc.nat(), fork: fc.nat(), kind: fc.nat(), node: fc.nat() }), {
        maxLength: 5,
      }),
      branch: fc.nat(),
      cursor: fc.nat({ max: 999_999_999 }),
    })
    .map(({ built, isOwn, seed, title, interventions, branch, cursor }) => {
      const scenario = isOwn ? editedOf(built.scenario, seed, title) : built.scenario
      let tree = BranchTree.of(getLoadedProtocol(scenario.lab), scenario)
      for (const one of interventions) tree = tree.addBranch(originOf(tree, one))
      return {
        source: { builtIn: isOwn ? undefined : built.name },
        scenario,
        tree,
        branch: branch % tree.branches.length,
        cursor,
      }
    })

function originOf(
  tree: BranchTree,
  { parent, fork, kind, node }: { parent: number; fork: number; kind: number; node: number },
): BranchDefinition {
  const branch = tree.branch(parent % tree.branches.length)
  const run = new ScenarioRun(getLoadedProtocol(branch.scenario.lab), branch.scenario)
  const { addresses } = run.kernel
  const address = addresses[node % addresses.length]
  run.toEnd(1000)
  const at_step = fork % (run.kernel.steps + 1)
  const actions: ScenarioAction[] = [
    { do: 'heal', at_step },
    { do: 'advance', seconds: 1.5, at_step, mark: 'später: ⌈∈⌉' },
  ]
  if (address !== undefined) actions.push({ do: 'crash', node: address, at_step })
  if (typeof address === 'number') {
    actions.push({ do: 'put', from: address, key: 3, value: '𝔙 \u0000"', at_step })
  }
  return { parent: branch.id, action: actions[kind % actions.length] as ScenarioAction }
}

/** A different seed may generate nodes that the actions do not name. In that case, only the title is edited. */
function editedOf(scenario: Scenario, seed: number, title: string): Scenario {
  const edited = { ...scenario, seed, title }
  return validateScenario(toScenarioDocument(edited), scenarioFormats).ok ? edited : { ...scenario, title }
}

describe.each([
  { tier: 'small', names: ['chord-join-50', 'quorum-put-k14'], tags: [], roundTrips: 10, truncations: 1 },
  { tier: 'all', names: publicScenarioNames, tags: ['slow'], roundTrips: 60, truncations: inputCount(15) },
])('links into $tier scenarios', ({ names, tags, roundTrips, truncations }) => {
  const targets = linkTargetsIn(names)

  test('parsing a link gives the scenario, branch and step that it was written for', { tags }, async () => {
    await fc.assert(
      fc.property(targets, ({ source, scenario, tree, branch, cursor }) => {
        const path = formatLink({ source, scenario, tree, branch, cursor }) as string
        expect(path).toMatch(/^[\w/~-]+$/)
        expect(parseLink(path)).toEqual({
          ok: true,
          link: {
            lab: scenario.lab,
            scenario:
              source.builtIn === undefined
                ? { kind: 'own', scenario: toScenarioDocument(scenario) }
                : { kind: 'builtIn', name: source.builtIn },
            cursor,
            event: undefined,
            branches: tree.origins,
            branch,
            version: tree.origins.length === 0 && source.builtIn !== undefined ? undefined : 2,
          },
        })
      }),
      { numRuns: roundTrips },
    )
  })

  test('a truncated link is rejected, or gives a less specific position in the same scenario', { tags }, async () => {
    let readPrefixes = 0
    await fc.assert(
      fc.property(targets, (target) => {
        const path = formatLink(target) as string
        for (let end = 0; end < path.length; end++) {
          const result = parseLink(path.slice(0, end))
          if (!result.ok) continue
          readPrefixes++
          const { link } = result
          expect(link.branches).toEqual([])
          expect(String(target.cursor).startsWith(String(link.cursor)) || link.cursor === 0).toBe(true)
          if (link.scenario.kind === 'own') expect(link.scenario.scenario).toEqual(toScenarioDocument(target.scenario))
          if (link.scenario.kind === 'builtIn') expect(target.source.builtIn).toContain(link.scenario.name)
        }
      }),
      { numRuns: truncations },
    )
    expect(readPrefixes).toBeGreaterThan(truncations)
  })
})

describe('link parsing', () => {
  test('any text is either parsed or rejected, and never throws', async () => {
    let refused = 0
    const segment = fc.oneof(
      fc.string({ maxLength: 40 }),
      fc.base64String({ maxLength: 80 }),
      fc.uint8Array({ maxLength: 60 }).map((bytes) => `~eN${Buffer.from(bytes).toString('base64url')}`),
      fc.json().map((json) => `~${compressForUrl(JSON.parse(json))}`),
      fc.json().map((json) => `~${compressForUrl({ v: 1, scenario: JSON.parse(json) })}`),
      fc.json().map((json) => compressForUrl({ v: 1, branches: JSON.parse(json), current: 0 })),
      fc.constantFrom('chord', 'chord-join-50', '3', ''),
    )
    await fc.assert(
      fc.property(fc.array(segment, { maxLength: 5 }), (segments) => {
        const result = parseLink(`/${segments.join('/')}`)
        if (result.ok) return
        refused++
        expect(result.problem.lines.length).toBeGreaterThan(0)
      }),
      { numRuns: 1000 },
    )
    expect(refused).toBeGreaterThan(500)
  })
})

describe('packed data', () => {
  test('survives a round trip, and never unpacks to another value when one byte is changed', async () => {
    await fc.assert(
      fc.property(fc.json(), fc.nat(), fc.integer({ min: 1, max: 255 }), (json, at, change) => {
        const value = JSON.parse(json)
        const text = compressForUrl(value)
        expect(decompressFromUrl(text, 1_000_000)).toEqual({ ok: true, value })
        const bytes = new Uint8Array(Buffer.from(text, 'base64url'))
        const where = at % bytes.length
        bytes[where] = (bytes[where] as number) ^ change
        const changed = decompressFromUrl(Buffer.from(bytes).toString('base64url'), 1_000_000)
        // A few changes do not affect the data, such as a different compression level in the header.
        if (changed.ok) expect(changed.value).toEqual(value)
      }),
      { numRuns: 500 },
    )
  })
})
