import { describe, expect, test } from 'vitest'
import { serializeScenario } from '../../../../../src/engine/scenario/parse.ts'
import {
  type ChordVariantRun,
  recordChordVariantRuns,
} from '../../../../../src/labs/chord/pages/variants/recordVariants.ts'
import { adaptScenarioToVariant } from '../../../../../src/labs/chord/pages/variants/variants.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../../../src/narration/registry.ts'
import type { ChordConfig } from '../../../../../src/protocols/chord/config.ts'
import { parseScenario } from '../../../../support/parseScenario.ts'
import { chordScenario, publicScenario, recordedChord } from '../../../../support/scenarios.ts'
import { recordAllVariants } from './support.ts'

const configOf = ({ scenario }: ChordVariantRun) => scenario.config as ChordConfig

describe('a scenario under the three variants', () => {
  test('the scenario’s own variant is unchanged, and the other scenarios differ only in the variant', async () => {
    const scenario = publicScenario('chord-broken-two-rings')
    const [lecture, paper, corrected] = (await recordAllVariants(scenario)) as [
      ChordVariantRun,
      ChordVariantRun,
      ChordVariantRun,
    ]
    expect(paper.scenario).toBe(scenario)
    for (const run of [lecture, corrected]) {
      expect({ ...configOf(run), variant: 'paper' }).toEqual(scenario.config)
      expect([run.scenario.actions, run.notes]).toEqual([scenario.actions, []])
    }
    expect([lecture, paper, corrected].map((run) => configOf(run).variant)).toEqual(['lecture', 'paper', 'corrected'])
  })

  test('the corrected variant gets the required successor lists of length 2, with a note', async () => {
    const [, paper, corrected] = (await recordAllVariants(publicScenario('chord-join-50'))) as [
      ChordVariantRun,
      ChordVariantRun,
      ChordVariantRun,
    ]
    expect([configOf(paper).successors, configOf(corrected).successors]).toEqual([1, 2])
    expect([paper.notes.length, corrected.notes.length]).toEqual([0, 1])
    expect(corrected.notes[0]).toMatchInlineSnapshot(`"the successor list has length 2 instead of 1"`)
  })

  test('each variant’s scenario is valid, even with a long title', () => {
    const scenario = { ...publicScenario('chord-join-50'), title: 'a'.repeat(120) }
    for (const variant of ['lecture', 'paper', 'corrected'] as const) {
      const text = serializeScenario(adaptScenarioToVariant(scenario, variant).scenario)
      expect(parseScenario(text, scenarioFormats)).toMatchObject({ ok: true })
    }
  })

  test('the scenario’s expectations are not applied to the other variants', () => {
    const scenario = publicScenario('chord-broken-two-rings')
    expect(scenario.expect.length).toBeGreaterThan(0)
    expect(adaptScenarioToVariant(scenario, 'corrected').scenario.expect).toEqual([])
  })

  test('a run that is too long is truncated', async () => {
    const scenario = chordScenario([{ do: 'maintain', rounds: 100 }])
    for (const { recording } of await recordAllVariants(scenario, 200)) {
      expect(recording.complete).toBe(false)
      expect(recording.length).toBeLessThan(200 + 32)
    }
  })

  test('nothing is reported after the recording is stopped', async () => {
    const reports: string[] = []
    const scenario = chordScenario([{ do: 'maintain', rounds: 1000 }])
    const stop = recordChordVariantRuns(getLoadedProtocol('chord'), scenario, {
      progress: (variant) => reports.push(variant),
      done: () => reports.push('done'),
      failed: () => reports.push('failed'),
    })
    stop()
    const before = reports.length
    // The next slice is scheduled through a message channel, so this later message arrives after it.
    const { port1, port2 } = new MessageChannel()
    await new Promise((resolve) => {
      port1.onmessage = resolve
      port2.postMessage(null)
    })
    port1.close()
    expect(reports.slice(before)).toEqual([])
  })
})

describe('user actions in the other variants', () => {
  test('the notify that is dropped in the lecture variant is also dropped in the others, at different steps', async () => {
    const runs = await recordAllVariants(publicScenario('chord-lost-notify'))
    const dropped = runs.map(({ recording }) => recording.steps.find(({ kind }) => kind === 'drop'))
    expect(dropped.map((step) => step?.index)).toEqual([11, 21, 16])
    for (const step of dropped) expect([step?.from, step?.input]).toMatchObject([50, { kind: 'notify' }])
    // The corrected version differs only by background events, so the page shows the same step number and no note.
    expect(runs[2].recording.timelinePositionOf(15)).toBe(runs[0].recording.timelinePositionOf(10))
    expect(runs.map(({ notes }) => notes.length)).toEqual([0, 1, 1])
    expect(runs[1]?.notes.at(-1)).toMatchInlineSnapshot(`"drop notify(50) happens after step 15 instead of step 10"`)
  })

  test('each variant’s run equals the run of its scenario in the lab', async () => {
    for (const { scenario, recording } of await recordAllVariants(publicScenario('chord-lost-notify'))) {
      expect(recordedChord(scenario).steps.map(({ kind, node }) => [kind, node])).toEqual(
        recording.steps.map(({ kind, node }) => [kind, node]),
      )
    }
  })

  test('a drop is skipped with a note if the variant does not send that message', async () => {
    const script = [{ do: 'reconcile', node: 4 }]
    const config = { variant: 'paper', successors: 2 }
    const question = recordedChord(chordScenario(script, { config })).messages[0]
    const paper = chordScenario([...script, { do: 'drop', message: question?.id, at_step: 1 }], { config })
    const [, own, corrected] = await recordAllVariants(paper)
    expect(own?.recording.messages[0]?.lost).toBe('dropped')
    expect(corrected?.recording.messages).toEqual([])
    expect(corrected?.notes).toHaveLength(1)
    expect(corrected?.notes[0]).toMatchInlineSnapshot(
      `"drop successors? is skipped, because this version does not send that message"`,
    )
    expect(corrected?.scenario.actions).toHaveLength(1)
  })

  test('a user’s crash happens the same number of steps into the action in every variant', async () => {
    const scenario = chordScenario([
      { do: 'join', node: 50, via: 15 },
      { do: 'stabilize', node: 50 },
      { do: 'crash', node: 44, at_step: 9 },
      { do: 'stabilize', node: 35 },
    ])
    const runs = await recordAllVariants(scenario)
    const crashes = runs.map(({ recording, parts }) => {
      const crash = recording.steps.find(({ kind }) => kind === 'crash')
      return [crash?.node, parts[2]?.indexOf(crash?.index as number)]
    })
    expect(crashes).toEqual([
      [44, 2],
      [44, 2],
      [44, 2],
    ])
  })

  test('a user’s crash after an action has settled also happens after it has settled in the other variants', async () => {
    const scenario = publicScenario('chord-join-50')
    const own = recordedChord(scenario).length
    const crash = { do: 'crash', node: 20, at_step: own }
    for (const { recording } of await recordAllVariants({ ...scenario, actions: [...scenario.actions, crash] })) {
      const step = recording.steps.find(({ kind }) => kind === 'crash')
      expect([step?.node, step?.index]).toEqual([20, recording.length])
      expect(recording.inFlightAt(recording.length - 1)).toEqual([])
    }
  })

  test('several user actions keep their order', async () => {
    const scenario = chordScenario([
      { do: 'stabilize', node: 'all' },
      { do: 'crash', node: 44, at_step: 3 },
      { do: 'crash', node: 35, at_step: 3 },
      { do: 'recover', node: 44, at_step: 9 },
    ])
    for (const { recording } of await recordAllVariants(scenario)) {
      const kinds = recording.steps.filter(({ kind }) => kind === 'crash' || kind === 'recover')
      expect(kinds.map(({ kind, node }) => [kind, node])).toEqual([
        ['crash', 44],
        ['crash', 35],
        ['recover', 44],
      ])
    }
  })
})
