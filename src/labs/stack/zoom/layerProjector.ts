import { isEventOfOtherSubprotocol, SubprotocolProjection } from '../../../engine/compose/partProjection.ts'
import type { StepEvent } from '../../../engine/kernel/observer.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { HDFS_LISTING } from '../../../protocols/mapreduce/listing.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import type { AnyProtocol } from '../../../protocols/registry.ts'
import {
  STACK_SUBPROTOCOLS,
  STORE_CLIENT_ADDRESS,
  type StackSubprotocolName,
} from '../../../protocols/stack/addresses.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import { formatRequestBetweenLayers, type RequestBetweenLayers } from '../../../protocols/stack/layerRequests.ts'
import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { pseudocodeForSubprotocol } from '../../../protocols/stack/listing.ts'
import { LAB_PROTOCOLS_IN_STACK, scenarioForSubprotocol } from '../../../protocols/stack/parts.ts'
import { stackProtocol } from '../../../protocols/stack/protocol.ts'
import type { BranchTree } from '../../../store/session/branchTree.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { stackLayerOfNode } from '../model/layerNodes.ts'

export const subprotocolOfStackLayer = (layer: StackLayer): StackSubprotocolName =>
  layer === 'hdfs' ? 'mapreduce' : layer

/** Whether a message or timer of the MapReduce part belongs to HDFS. */
const isHdfsInput = (input: unknown): boolean =>
  stackLayerOfNode(MAPREDUCE_CLIENT, input) === 'hdfs' || Object(input).kind === 'datanodeTick'

/**
 * Returns a function that converts the stack's run to a run that one layer's lab can draw. Views memoize by object
 * identity, so each unchanged part is created only once.
 */
export function createLayerRunExtractor(layer: StackLayer): (full: LoadedRun) => LoadedRun {
  const name = subprotocolOfStackLayer(layer)
  const lab = LAB_PROTOCOLS_IN_STACK[name]
  const share = {
    part: STACK_SUBPROTOCOLS[name],
    ...(layer === 'hdfs' && { has: isHdfsInput }),
  }
  const protocol: AnyProtocol = {
    ...(stackProtocol as AnyProtocol),
    label: (message) => lab.label(message),
    narration: {
      ...stackProtocol.narration,
      describeEvent: (event) =>
        isEventOfOtherSubprotocol(event)
          ? 'event in another layer'
          : (describeHandover(event) ?? lab.narration?.describeEvent?.(event)),
    },
    progress: { ...stackProtocol.progress, stuck: () => [] },
  }
  const projectionOf = memoizeByIdentity(
    (full: Recording<unknown>) => new SubprotocolProjection(full, share, stackProtocol),
  )
  const recordingOf = (full: Recording<unknown>) => projectionOf(full).recording()
  const frameOf = memoizeByIdentity(({ recording, cursor, revealsFuture }: Frame<unknown>) =>
    recordingOf(recording as Recording<unknown>).frame(cursor, revealsFuture),
  )
  const scenarioOf = memoizeByIdentity((full: Scenario) => layerScenario(full, layer))
  const treeOf = memoizeByIdentity((full: BranchTree) => full.mapScenarios(scenarioOf))
  const listingOf = memoizeByIdentity((full: Scenario) => [
    ...new Set([...pseudocodeForSubprotocol(full, name), ...(name === 'mapreduce' ? HDFS_LISTING : [])]),
  ])
  return memoizeByIdentity((full: LoadedRun) => ({
    ...full,
    protocol,
    scenario: scenarioOf(full.scenario),
    tree: treeOf(full.tree),
    listing: listingOf(full.scenario),
    recording: recordingOf(full.recording),
    frame: frameOf(full.frame),
  }))
}

/** The client's `submit` command is a user action, not the handover with the same name. */
function describeHandover({ kind, node, input }: StepEvent): string | undefined {
  const label =
    kind === 'command' && node !== MAPREDUCE_CLIENT
      ? formatRequestBetweenLayers(input as RequestBetweenLayers)
      : undefined
  return label && `${node} receives “${label}”`
}

/** Returns the scenario that the layer's lab views read. It is never run, and its `lab` is still the stack. */
function layerScenario(full: Scenario, layer: StackLayer): Scenario {
  const own = { ...scenarioForSubprotocol(full, subprotocolOfStackLayer(layer)), lab: full.lab, summary: full.summary }
  if (layer === 'hdfs') {
    const timeout_s = (full.config as StackConfig).parts.mapreduce.datanode_timeout_s
    return { ...own, config: { ...(own.config as object), input: undefined, timeout_s } }
  }
  // A placeholder put makes the quorum figure show the store as a writer from the start.
  return layer === 'quorum' ? { ...own, actions: [{ do: 'put', client: STORE_CLIENT_ADDRESS }] } : own
}

function memoizeByIdentity<Key extends object, Value>(make: (key: Key) => Value): (key: Key) => Value {
  const made = new WeakMap<Key, Value>()
  return (key) => {
    const value = made.get(key) ?? make(key)
    made.set(key, value)
    return value
  }
}
