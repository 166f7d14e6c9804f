import type { StepEvent } from '../../../engine/kernel/observer.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Scenario, UnvalidatedAction } from '../../../engine/scenario/scenario.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { AnyProtocol } from '../../../narration/registry.ts'
import { NARRATED_PROTOCOLS_BY_LAYER } from '../../../narration/stack/layers.ts'
import { narratedCombinedSystemsProtocol } from '../../../narration/stack/protocol.ts'
import { isEventOfOtherSubprotocol, SubprotocolProjection } from '../../../narration/stack/subprotocolProjection.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { HDFS_PSEUDOCODE } from '../../../protocols/mapreduce/listing.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { STORE_CLIENT_ADDRESS, SUBPROTOCOLS_BY_NAME } from '../../../protocols/stack/addresses.ts'
import type { CombinedSystemsScenario } from '../../../protocols/stack/config.ts'
import { formatRequestBetweenLayers, type RequestBetweenLayers } from '../../../protocols/stack/layerRequests.ts'
import type { CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { pseudocodeForSubprotocol } from '../../../protocols/stack/listing.ts'
import { scenarioForSubprotocol } from '../../../protocols/stack/parts.ts'
import type { BranchTree } from '../../../store/session/branchTree.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { kindOfStackInput, layerOfNode, subprotocolOfLayer } from '../model/layerNodes.ts'

/**
 * Whether a message or timer belongs to HDFS. The MapReduce protocol simulates both layers, so the HDFS view must pick
 * out its own events.
 */
const isHdfsInput = (input: unknown): boolean =>
  layerOfNode(MAPREDUCE_CLIENT, input) === 'hdfs' || kindOfStackInput(input) === 'datanodeTick'

/**
 * Returns a function that extracts one layer from a run of the whole stack, so that the layer's own lab can draw it.
 * The results are cached, because the views rerender whenever they get a new object.
 */
export function createLayerRunExtractor(layer: CombinedSystemsLayer): (full: LoadedRun) => LoadedRun {
  const name = subprotocolOfLayer(layer)
  const lab = NARRATED_PROTOCOLS_BY_LAYER[name]
  const share = { part: SUBPROTOCOLS_BY_NAME[name], ...(layer === 'hdfs' && { has: isHdfsInput }) }
  const protocol: AnyProtocol = {
    ...(narratedCombinedSystemsProtocol as AnyProtocol),
    // The stack's story reads the nodes of all layers, and the projected recording has only those of one.
    story: undefined,
    label: (message) => lab.label(message),
    narration: {
      ...narratedCombinedSystemsProtocol.narration,
      describeEvent: (event) =>
        isEventOfOtherSubprotocol(event)
          ? 'event in another layer'
          : (describeHandover(event) ?? lab.narration?.describeEvent?.(event)),
    },
    progress: { ...narratedCombinedSystemsProtocol.progress, stuck: () => [] },
  }
  const projectionOf = cacheByIdentity(
    (full: Recording) => new SubprotocolProjection(full, share, narratedCombinedSystemsProtocol),
  )
  const recordingOf = (full: Recording) => projectionOf(full).recording()
  const frameOf = cacheByIdentity(({ recording, cursor, revealsFuture }: Frame) =>
    recordingOf(recording as Recording).frame(cursor, revealsFuture),
  )
  const scenarioOf = cacheByIdentity((full: Scenario) => layerScenario(full as CombinedSystemsScenario, layer))
  const treeOf = cacheByIdentity((full: BranchTree) => full.mapScenarios(scenarioOf))
  const listingOf = cacheByIdentity((full: Scenario) =>
    distinctItems([
      ...pseudocodeForSubprotocol(full as CombinedSystemsScenario, name),
      ...(name === 'mapreduce' ? HDFS_PSEUDOCODE : []),
    ]),
  )
  return cacheByIdentity((full: LoadedRun) => ({
    ...full,
    protocol,
    scenario: scenarioOf(full.scenario),
    tree: treeOf(full.tree),
    listing: listingOf(full.scenario),
    recording: recordingOf(full.recording),
    frame: frameOf(full.frame),
  }))
}

/**
 * Describes an event in which a node receives a request from another layer. Returns undefined for other events.
 * The MapReduce client is excluded, because its `submit` command comes from the user and only shares its name with a
 * request between layers.
 */
function describeHandover({ kind, node, input }: StepEvent): string | undefined {
  const label =
    kind === 'command' && node !== MAPREDUCE_CLIENT
      ? formatRequestBetweenLayers(input as RequestBetweenLayers)
      : undefined
  return label && `${node} receives “${label}”`
}

/**
 * Returns the scenario from which the views of the layer's lab read their settings. This scenario is never run, and its
 * `lab` field stays `stack`.
 */
function layerScenario(
  full: CombinedSystemsScenario,
  layer: CombinedSystemsLayer,
): Scenario<unknown, UnvalidatedAction> {
  const own = { ...scenarioForSubprotocol(full, subprotocolOfLayer(layer)), lab: full.lab, summary: full.summary }
  if (layer === 'hdfs') {
    const timeout_s = full.config.parts.mapreduce.datanode_timeout_s
    return { ...own, config: { ...(own as Scenario<object>).config, input: undefined, timeout_s } }
  }
  // The quorum figure draws a client as a writer if the scenario has a put for it. Add a dummy put, so that the store's
  // client is drawn from the first step.
  return layer === 'quorum' ? { ...own, actions: [{ do: 'put', client: STORE_CLIENT_ADDRESS }] } : own
}
