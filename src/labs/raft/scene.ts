import { max } from 'd3-array'
import type { Recording } from '../../engine/record/recording.ts'
import { isAction } from '../../engine/run/commonActions.ts'
import { findByName } from '../../engine/text/collections.ts'
import type { RaftConfig } from '../../protocols/raft/config.ts'
import { lastLogIndex } from '../../protocols/raft/log.ts'
import { isRaftHeartbeat } from '../../protocols/raft/protocol.ts'
import type { RaftMessage, RaftNodeState } from '../../protocols/raft/state.ts'
import { fitFigureIntoBox, getDefaultMargin, isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { visibleMessages } from '../../scene/visibleMessages.ts'
import { layOutRaftMessages } from './layout/messageLayout.ts'
import { layOutRaftPartition } from './layout/partitionLayout.ts'
import { getVisibleLogIndices, layOutRaftStage } from './layout/raftLayout.ts'
import { listRaftMajorities } from './model/majorities.ts'
import { buildRaftViewModel } from './model/raftViewModel.ts'

type RaftSceneInput = SceneInput<RaftNodeState, RaftConfig>

export type RaftScene = ReturnType<typeof buildRaftScene>

/** The layout reserves space for the whole run, so that nothing moves between steps. */
const measureRun = memoizeLast((recording: Recording<RaftNodeState>, length: number) => {
  const changed = recording.steps.slice(0, length).map(({ after }) => after)
  const states = [...recording.addressesAt(0).map((name) => recording.stateAt(name, 0)), ...changed]
  const servers = states.filter((state) => state !== undefined && state.role !== 'client')
  return {
    entries: max(servers, (server) => lastLogIndex(server)) ?? 0,
    term: max(servers, (server) => server.currentTerm) ?? 0,
    hasIdleClients: !changed.some((state) => state?.role === 'client'),
  }
})

/** Returns the step since which deleted entries are shown. An outcome is about all that a repair has deleted. */
function findStepToCompareWith({ frame, keySteps, isOutcome, userChanges }: RaftSceneInput): number | undefined {
  const change = isOutcome ? userChanges.at(-1)?.step : undefined
  if (change?.kind === 'heal' || change?.kind === 'recover') return change.index
  return keySteps?.findLast(({ step }) => step < frame.cursor)?.step
}

/** Lays out each server beside its log. */
export function buildRaftScene(input: RaftSceneInput) {
  const { frame, recording, config, box, toggles, chosen, selected, isOutcome } = input
  const space = fitFigureIntoBox(input, {
    size: { width: 900, height: 500 },
    maxZoom: 1.4,
    compactSize: { width: 400, height: 260 },
    margins: isNarrowBox(box) ? { left: 10, top: 8, bottom: 8 } : { left: getDefaultMargin(box), top: 18, bottom: 8 },
    minSize: { height: 160 },
  })
  const model = buildRaftViewModel(frame, config, findStepToCompareWith(input))
  const isByKeySteps = input.keySteps !== undefined
  // An outcome is about the whole run, whose last event is usually just a heartbeat.
  const isQuiet =
    isOutcome && visibleMessages(frame).every(({ record }) => isRaftHeartbeat(record.message as RaftMessage))
  const cut = input.actions
    .filter((action) => isAction(action, 'partition'))
    .find(({ at_step }) => at_step === undefined)?.groups
  const extent = { ...measureRun(recording, recording.length), cut }
  const layout = layOutRaftStage(config, extent, space.width, space.height, isQuiet)
  return {
    space,
    model,
    layout,
    toggles,
    chosen,
    isOutcome,
    majorities: toggles.majority ? listRaftMajorities(model) : [],
    // The end of the selected server's log stays visible.
    indices: getVisibleLogIndices(layout, findByName(model.servers, selected)?.log.length ?? model.longestLogLength),
    messages: toggles.messages ? layOutRaftMessages(model, layout, toggles, isByKeySteps, isOutcome) : [],
    needsOutlines: layOutRaftPartition(frame.networkPartition, layout).needsOutlines,
  }
}
