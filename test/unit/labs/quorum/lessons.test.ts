import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { resultSnapshotOfFrame, valueAtResultPath } from '../../../../src/engine/run/resultSnapshot.ts'
import { editQuorumSizes } from '../../../../src/labs/quorum/actions/editSizes.ts'
import { quorumLessons } from '../../../../src/labs/quorum/lessons.ts'
import { isQuorumSliderRun, rerunWithChosenQuorums } from '../../../../src/labs/quorum/sliders/sliderRun.ts'
import { withQuorumConfig } from '../../../../src/protocols/quorum/scenarioEdits.ts'
import { loadBuiltInScenario } from '../../../../src/store/loading/builtInScenarios.ts'
import { editScenario } from '../../../../src/store/session/editScenario.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { publicText } from '../../../support/scenarios.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('fetch', async (address) => new Response(publicText(String(address).replace(/^.*\/(.*)\.json$/, '$1'))))
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const recorded = () => vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 60_000 })
const fact = (path: string) =>
  valueAtResultPath(resultSnapshotOfFrame(opened().protocol, opened().frame), path.split('.'))

async function openAtEnd(name: string) {
  const { scenario } = await loadBuiltInScenario(name)
  await mainSession.getState().open(scenario, { builtIn: name }, { cursor: 1000 })
  await recorded()
}

test.each([
  ['overlap', 'operations.7.outcome', 'stale'],
  ['lost-copy', 'operations.1.value', '1'],
  ['lost-copy-overlap', 'operations.3.outcome', 'NIL'],
  ['put-k14', 'operations.0.status', 'failed'],
  ['n3-alone-nil', 'operations.1.value', 'V14'],
  ['put-at-3-get-at-3', 'operations.2.outcome', 'stale'],
  ['stale-read', 'operations.2.outcome', 'fresh'],
  ['read-repair', 'replicas.K14.N3', null],
  ['new-then-old', 'operations.2.value', '1'],
  ['write-back', 'operations.2.outcome', 'NIL'],
  ['lost-update', 'operations.2.value', 'book+pen'],
  ['siblings', 'operations.2.siblings', undefined],
  ['sloppy', 'operations.0.status', 'unavailable'],
  ['merkle', 'replicas.ham.N3.value', 'h'],
  ['order-lost', 'properties.ReplicasAgree', 'holds'],
  ['order-kept', 'replicas.x.N2.value', 'a'],
  ['leader-kept', 'operations.2.status', 'unavailable'],
  ['cap-stock', 'operations.2.outcome', 'stale'],
  ['cap-views', 'operations.3.outcome', 'refused'],
])(
  'the suggestion after quorum-%s shows a step at which %s is %s',
  { tags: ['slow'] },
  async (name, path, expected) => {
    await openAtEnd(`quorum-${name}`)
    quorumLessons.byScenario[`quorum-${name}`].suggestion.run()
    await recorded()
    expect(opened().source.builtIn).toBeUndefined()
    expect(fact(path)).toBe(expected)
  },
)

test('a slider run stays the worst case when its sizes change, but not when a policy changes', async () => {
  await openAtEnd('quorum-sliders')
  editQuorumSizes({ n: 5 })
  await recorded()
  expect(isQuorumSliderRun(opened())).toBe(true)
  expect(fact('operations.2.outcome')).toBe('stale')
  editQuorumSizes({ n: 3 })
  await recorded()
  expect(opened().source.builtIn).toBe('quorum-sliders')
  editScenario('the read policy', (old) => withQuorumConfig(old, { read: 'writeBack' }))
  expect(isQuorumSliderRun(opened())).toBe(false)
})

test('another write quorum is not mistaken for the built-in run, which drops a different message', async () => {
  await openAtEnd('quorum-sliders')
  rerunWithChosenQuorums({ write: [1, 2], read: [1, 2], lost: [] })
  await recorded()
  const { protocol, recording } = opened()
  expect(resultSnapshotOfFrame(protocol, recording.frame(recording.length)).operations[1].acks).toEqual(['N2', 'N3'])
  expect(isQuorumSliderRun(opened())).toBe(true)
})
