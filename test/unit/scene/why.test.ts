import { expect, test } from 'vitest'
import { CauseAnalyzer } from '../../../src/engine/causes/causeAnalyzer.ts'
import { isRoutineStep, type Step } from '../../../src/engine/record/step.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { traceCauses } from '../../../src/features/why/causalChain.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { splitAtGlossaryTerms } from '../../../src/scene/glossary/terms.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

function causalContextOf(name: string, horizon?: number) {
  const scenario = publicScenario(name)
  const names = getLoadedProtocol(scenario.lab)
  const recording = recorded(names, scenario)
  const causes = new CauseAnalyzer(recording, names, scenario)
  const run = { causes, recording, names, listing: names.listing(scenario), horizon }
  const why = (step: number) =>
    [...traceCauses(run, recording.step(step) as Step<unknown>)].filter((link) => link !== undefined)
  return { recording, why }
}

test('node 44 adopts node 50 only because of its own stabilize request and the notify that node 58 received', () => {
  expect(
    causalContextOf('chord-join-50')
      .why(15)
      .map(({ step }) => step),
  ).toEqual([15, 14, 11, 13])
})

test('MPI gets the next offer because of Hadoop’s allocation', () => {
  const { recording, why } = causalContextOf('mesos-two-frameworks')
  const [, cause] = why(26)
  expect(recording.step(cause.step)).toMatchObject({ index: 18, from: 'Hadoop', input: { kind: 'accept' } })
  expect(sentenceToText(cause.sentence)).toMatchInlineSnapshot(
    `"The master allocates 6 CPUs, 8 GB to Hadoop and frees the remaining 26 CPUs, 32 GB. It sends task H1 to S1 and task H2 to S2."`,
  )
})

test('a stale get names the late write, unless the user may still have to predict its arrival', () => {
  const missed = (horizon?: number) =>
    causalContextOf('quorum-stale-read', horizon)
      .why(34)
      .filter(({ kind }) => kind === 'missed')
  const links = missed()
  expect(links).toMatchObject([{ step: 12 }])
  expect(sentenceToText(links[0].counterfactual)).toContain('v2')
  expect(sentenceToText(links[0].counterfactual)).toMatchInlineSnapshot(
    `"If this message had arrived first: Replica N5 reads the value v2 for key k14. It responds to the reader with v2."`,
  )
  expect(missed(34)).toEqual([])
})

test('a lost update is traced back to the read', () => {
  const { recording, why } = causalContextOf('threads-counter')
  const read = why(16).at(-1)
  expect(recording.step(read.step)).toMatchObject({ index: 8, node: 'B', input: { before: 0, value: 0 } })
  expect(sentenceToText(read.sentence)).toMatchInlineSnapshot(`"Thread B reads 0 from the shared variable “counter”."`)
})

test('a read is traced back to another thread’s write, although the memory’s reply is a background event', () => {
  const { recording, why } = causalContextOf('threads-counter-lock')
  const [, cause] = why(22)
  expect(recording.step(cause.step)).toMatchObject({ index: 15, node: 'A', input: { before: 0, value: 1 } })
  expect(sentenceToText(cause.sentence)).toMatchInlineSnapshot(
    `"Thread A writes 1 to the shared variable “counter”, which was 0."`,
  )
})

test.each([
  'chord-lost-notify',
  'overlays-kademlia-lookup',
  'quorum-sloppy',
  'mesos-two-frameworks',
  'mapreduce-hdfs-write',
  'tiers-hedged',
  'threads-buffer',
])(
  '%s: causes precede their effects, their text is well formed, and tracing them changes no state',
  { tags: ['slow'] },
  (name) => {
    const { recording, why } = causalContextOf(name)
    const steps = recording.steps.filter((step) => !isRoutineStep(step)).slice(0, 25)
    const states = () => JSON.stringify(steps.map(({ before, after, input }) => [before, after, input]))
    const before = states()
    const links = steps.flatMap(({ index }) => why(index).slice(1))
    expect(links).not.toEqual([])
    expect(links.filter(({ step, parentStep = 0 }) => step >= parentStep)).toEqual([])
    expect(
      links
        .map(({ relation, counterfactual = [] }) => relation + sentenceToText(counterfactual))
        .filter((text) => /undefined|NaN|null|\[object /.test(text)),
    ).toEqual([])
    expect(states()).toBe(before)
  },
)

test('the glossary matches the longest term, including plurals, and never matches inside a word', () => {
  const pieces = splitAtGlossaryTerms('Successor lists go back', { successor: '', 'successor list': '', ack: '' })
  expect(pieces.filter(({ term }) => term)).toEqual([{ text: 'Successor lists', term: 'successor list' }])
})
