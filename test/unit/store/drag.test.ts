import { expect, test } from 'vitest'
import type { ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { createActionsToChangeNodeId, findKeysReassignedByNodeMove } from '../../../src/labs/chord/model/nodeMove.ts'
import { buildRingSnapshot } from '../../../src/labs/chord/model/ringSnapshot.ts'
import {
  getNextOrPreviousReadQuorum,
  getReadQuorumAfterDrag,
} from '../../../src/labs/quorum/components/readQuorumDrag.tsx'
import { getDisplayedStepDetails } from '../../../src/scene/frameFocus.ts'
import type { LoadedRun } from '../../../src/store/session/openRun.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { applyUserActions } from '../../../src/store/session/userEdits.ts'
import { createMessageDragPreview } from '../../../src/ui/stage/drag/messageDropTargets.ts'
import { chordResult, publicScenario, recorded } from '../../support/scenarios.ts'

async function openAt(name: string, cursor: number): Promise<LoadedRun> {
  await mainSession.getState().open(publicScenario(name), { builtIn: name }, { cursor })
  return mainSession.getState().opened as LoadedRun
}

function branchOf(opened: LoadedRun, actions: readonly ScenarioAction[]) {
  const outcome = applyUserActions(opened, actions, 1)
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.errors))
  return outcome.next.tree.branch(outcome.next.branch).scenario
}

const changeIn = (sentence) => sentence.find((part) => part.change !== undefined).change

test('wherever a node is dropped, exactly the previewed keys move', { tags: ['slow'] }, async () => {
  const opened = await openAt('chord-join-50', 16)
  const ground = buildRingSnapshot(opened.frame, getDisplayedStepDetails(opened.frame))
  const holders = ({ nodes }: ReturnType<typeof chordResult>) =>
    new Map(nodes.flatMap(({ id, keys }) => Object.keys(keys).map((key) => [Number(key), id] as const)))
  const before = holders(chordResult(opened.scenario))
  let moves = 0
  for (const id of [4, 32])
    for (let position = 0; position < 64; position += 3) {
      if (ground.ids.includes(position)) continue
      moves++
      const expectedHolders = new Map([...before].map(([key, holder]) => [key, holder === id ? position : holder]))
      for (const { key, to } of findKeysReassignedByNodeMove(ground, id, position)) expectedHolders.set(key, to)
      expect(
        holders(chordResult(branchOf(opened, createActionsToChangeNodeId(ground, id, position)))),
        `${id} to ${position}`,
      ).toEqual(expectedHolders)
    }
  expect(moves).toBe(42)
})

test.each(['quorum-cap-stock', 'quorum-stale-read'])(
  'any two messages of %s swap their order as the preview says',
  { tags: ['slow'] },
  async (name) => {
    const opened = await openAt(name, 1)
    const { inFlight } = opened.frame
    expect(inFlight.length).toBeGreaterThan(2)
    const original = recorded(opened.protocol, opened.scenario)
    const phrasesByOutcome = { earlier: new Set(), later: new Set(), atOnce: new Set() }
    for (const dragged of inFlight)
      for (const { id } of inFlight.filter((item) => item !== dragged)) {
        const isFirst = (run: typeof original) =>
          Number(run.message(dragged.id)?.endStep) < Number(run.message(id)?.endStep)
        const { description, actions } = createMessageDragPreview(opened, dragged, id)
        expect(isFirst(recorded(opened.protocol, branchOf(opened, actions)))).toBe(!isFirst(original))
        phrasesByOutcome[isFirst(original) ? 'later' : 'earlier'].add(changeIn(description))
        const predicting = { ...opened, frame: opened.recording.frame(1, false) }
        const predicted = createMessageDragPreview(predicting, dragged, id)
        expect(predicted.actions).toEqual([{ do: 'deliver', message: dragged.id }])
        phrasesByOutcome.atOnce.add(changeIn(predicted.description))
      }
    // Each outcome has exactly one phrase, and the phrases differ.
    expect(Object.values(phrasesByOutcome).map(({ size }) => size)).toEqual([1, 1, 1])
    expect(new Set(Object.values(phrasesByOutcome).flatMap((phrases) => [...phrases])).size).toBe(3)
    expect(phrasesByOutcome).toMatchSnapshot()
  },
)

test('the arrow keys move through every read quorum in both directions', () => {
  const row = 'abcd'.split('')
  const sets = ['ab', 'ac', 'ad', 'bc', 'bd', 'cd']
  for (const side of [-1, 1] as const)
    expect(sets.map((set) => getNextOrPreviousReadQuorum(row, set.split(''), side).join(''))).toEqual(
      sets.map((set, i) => sets[i + side] ?? set),
    )
})

test('a dragged read quorum takes in the replicas that it passes, and keeps its size', () => {
  const row = 'abcde'.split('')
  const pulled = (to: number) =>
    getReadQuorumAfterDrag(row, 'ac'.split(''), (name) => row.indexOf(name), 2.5, to).join('')
  expect([2.7, 3, 4, 0].map(pulled)).toEqual(['ac', 'cd', 'de', 'ab'])
})
