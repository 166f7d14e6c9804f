import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { isRoutineStep } from '../../../engine/record/step.ts'
import { findById, findByName } from '../../../engine/text/collections.ts'
import { isHdfsNodeLive } from '../../../narration/hdfs/story/hdfsRun.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { type BezierCurve, pointOnCurve, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import { findInRecentSteps } from '../../mapreduce/recordingScans.ts'
import { findActiveCards } from '../model/activeCards.ts'
import { type BlockTransfer, findBlockTransfers, findDrawnEndsOfMessage } from '../model/blockTransfers.ts'
import { explainDatanodeRoles, findPermanentlyFailedNodes } from '../model/datanodeNotes.ts'
import type { DatanodeViewModel, HdfsViewModel } from '../model/hdfsViewModel.ts'
import { type ReservedBlockPositions, reserveBlockPositions } from '../model/reservedSlots.ts'
import { layOutHdfsMessages } from './capsules.ts'
import { layOutClientCard } from './clientFiles.ts'
import { PACKET_POSITIONS, placeHopNumbers, placeLineCaptions } from './corridorMarks.ts'
import { layOutDatanodes } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { type HopShape, layOutTransferHops, routeAcrossGap, routeThroughCorridor } from './messageRoutes.ts'
import { layOutMetadataTable } from './metadataTable.ts'
import { linkRackSwitches, placeRackParts } from './rackParts.ts'

export type HdfsFigureToggle =
  | 'files'
  | 'racks'
  | 'uplinks'
  | 'outage'
  | 'diskFailure'
  | 'durability'
  | 'packets'
  | 'metadata'
  | 'pipeline'
  | 'readPath'
  | 'reasons'
  | 'disks'
  | 'heartbeats'
  | 'daemons'

/** Everything that the HDFS figure draws at one step of the run. */
export type HdfsFigureAtStep = ReturnType<typeof layOutHdfsFigureAtStep>

/** More lines between the namenode and the datanodes than this would hide each other. */
const MAX_LINKS = 24

const TRANSFER_NAMES: Readonly<Record<BlockTransfer['kind'], string>> = {
  write: 'write pipeline',
  push: 'data pipeline',
  read: 'data',
  copy: 'new replica',
}

const isOrdered = ({ kind, hops }: BlockTransfer) => kind === 'copy' && hops[0]?.status === 'planned'

/** Heartbeats explain how a failure is detected. After that, they would distract from the repair. */
function doHeartbeatsMatter(frame: Frame<MapReduceState>, { datanodes, reporters }: HdfsViewModel): boolean {
  if (reporters.length > 0 || !datanodes.some(({ isMarkedDead }) => isMarkedDead)) return true
  const event = findInRecentSteps(frame, (step) => (isRoutineStep(step) ? undefined : step))
  return (
    event?.milestone?.kind === 'markDead' ||
    datanodes.some(({ isUp, silent_s, isMarkedDead }) => !isMarkedDead && (!isUp || silent_s > 0))
  )
}

export function layOutHdfsFigureAtStep(
  frame: Frame<MapReduceState>,
  viewModel: HdfsViewModel,
  layout: HdfsLayout,
  toggles: Readonly<Record<HdfsFigureToggle, boolean>>,
  selectedBlock: BlockId | undefined,
  reserved: ReservedBlockPositions = reserveBlockPositions([viewModel]),
) {
  const { lastRequest, blocks, up, datanodes, reporters } = viewModel
  const shadedBlocks = new Set(selectedBlock === undefined ? viewModel.currentBlocks : [selectedBlock])
  const [block] = shadedBlocks
  const user = lastRequest?.user
  // If the latest request comes from a worker, the client's card represents that user.
  const clientHost = user !== MAPREDUCE_CLIENT && up.has(MAPREDUCE_CLIENT) ? user : undefined
  const transfers = findBlockTransfers(frame, block, clientHost)
  const rackIndexOf = (node: Address) => viewModel.racks.findIndex((rack) => findByName(rack.datanodes, node))
  const hops = layOutTransferHops(
    layout,
    // An order to copy a block has a line of its own. The path of the replica appears when the order has arrived.
    transfers.filter(
      (transfer) => !isOrdered(transfer) && (transfer.kind === 'read' ? toggles.readPath : toggles.pipeline),
    ),
    // A hop that stays in its rack, or returns to an earlier rack, passes below the hop that leaves the rack.
    ({ from, to }) => toggles.uplinks && rackIndexOf(to) >= 0 && rackIndexOf(to) <= rackIndexOf(from),
  )
  // Beside the belief card, which counts the missed heartbeats, the lines stay in place and carry dots.
  const hasHeartbeatDots = toggles.heartbeats && layout.hasNamenode && layout.isBesideBeliefs
  const showsHeartbeats =
    toggles.heartbeats &&
    !hasHeartbeatDots &&
    hops.length === 0 &&
    !transfers.some(isOrdered) &&
    doHeartbeatsMatter(frame, viewModel)
  const messages = layOutHdfsMessages(frame, layout, hops, clientHost, showsHeartbeats, shadedBlocks).filter(
    ({ isData }) => !(isData && toggles.packets),
  )
  const messageBoxes = messages.map((message) => getMessageRectBetweenSteps(message))

  // While nothing else crosses the corridor, it shows the heartbeats, or where the namenode's entries point.
  const isIdle =
    hops.length === 0 && messages.every(({ small }, i) => small || (messageBoxes[i]?.y ?? 0) < layout.corridor.y)
  const holders = blocks.flatMap(({ id, locations }) => (shadedBlocks.has(id) ? locations : []))
  const pointed = reporters.length > 0 ? reporters : holders.map(({ datanode }) => datanode)
  const linked = datanodes.filter(({ name }) =>
    toggles.heartbeats ? showsHeartbeats : toggles.metadata && !layout.isBesideBeliefs && pointed.includes(name),
  )
  const hasWorkingNamenode = layout.hasNamenode && up.has(NAMENODE)
  // A datanode's line also stays in the step that ends its timeout.
  const isTimingOut = ({ silent_s, missedHeartbeats }: DatanodeViewModel) =>
    showsHeartbeats && silent_s > 0 && missedHeartbeats <= viewModel.heartbeatLimit
  const drawn = isIdle && linked.length <= MAX_LINKS ? linked : linked.filter(isTimingOut)
  const links = (hasWorkingNamenode ? drawn : []).map((datanode) => ({
    ...datanode,
    route: routeThroughCorridor(layout, datanode.name, NAMENODE),
    isBroken: !datanode.isUp || datanode.silent_s > 0,
  }))
  const pointerName =
    reporters.length > 0 ? 'block reports' : `locations of ${shadedBlocks.size > 1 ? 'the blocks' : block}`
  const linkName = toggles.heartbeats ? 'heartbeats' : pointerName
  const silent = links.find(isTimingOut)
  const heartbeatLines = (hasHeartbeatDots && datanodes.length <= MAX_LINKS ? datanodes : []).map(({ name }) => ({
    sender: name,
    path: routeThroughCorridor(layout, name, NAMENODE),
    isSilent: !isHdfsNodeLive(frame, name),
  }))
  const hasRackParts = layout.racks.length > 1 ? toggles.uplinks && hops.length === 0 : toggles.outage
  const rackParts = toggles.racks && hasRackParts ? placeRackParts(layout) : []
  // During a transfer, the slow links are only the hops that change racks.
  const uplinks = toggles.uplinks ? [...listHopsBetweenRacks(viewModel, hops), ...linkRackSwitches(rackParts)] : []
  const inFlightEnds = frame.inFlight.map((record) => findDrawnEndsOfMessage(record, clientHost))
  // On these hops, an acknowledgment or a read request travels against the direction of the data.
  const answeredHops = hops.filter((hop) => inFlightEnds.some(([from, to]) => from === hop.to && to === hop.from))
  const carriesReadRequest = (hop: HopShape) => hop.transfer.kind === 'read' && answeredHops.includes(hop)
  const isAcknowledging = hops[0]?.ack !== undefined
  const transferName = isAcknowledging ? 'acknowledgment' : TRANSFER_NAMES[hops[0]?.transfer.kind ?? 'write']
  // Packets have numbers of their own, and an acknowledgment would pass the numbers in reverse order.
  const hopNumbers = toggles.packets || isAcknowledging ? [] : placeHopNumbers(layout, hops, messageBoxes)
  const packetBoxes = (toggles.packets ? hops : []).flatMap(({ route }) =>
    PACKET_POSITIONS.map((t) => rectCenteredAt(pointOnCurve(route, t), 32)),
  )
  const captions = placeLineCaptions(
    layout,
    [
      {
        text: 'metadata only',
        tone: 'plain',
        routes: hasWorkingNamenode && layout.hasClient ? [routeAcrossGap(layout)] : [],
      },
      { text: hops.length === 0 ? 'slow link between racks' : 'slow link', tone: 'changed', routes: uplinks },
      {
        text: toggles.packets ? `packets of ${block}` : transferName,
        tone: isAcknowledging ? 'message' : 'key',
        routes: hops.flatMap((hop) =>
          hop.status === 'failed' || uplinks.includes(hop.route) || carriesReadRequest(hop) ? [] : hop.route,
        ),
      },
      {
        text: 'same machine',
        tone: 'plain',
        routes: hops.flatMap(({ from, to, route }) =>
          toggles.uplinks && from === MAPREDUCE_CLIENT && to === clientHost ? route : [],
        ),
      },
      {
        text: `${silent?.missedHeartbeats} of ${viewModel.heartbeatLimit} heartbeats missed`,
        tone: 'failed',
        routes: silent ? [silent.route] : [],
      },
      {
        text: linkName,
        tone: 'plain',
        routes: [
          ...links.flatMap((link) => (link === silent ? [] : link.route)),
          ...(hops.length === 0 ? heartbeatLines.map(({ path }) => path) : []),
        ],
      },
    ],
    [
      ...messageBoxes,
      ...packetBoxes,
      ...hopNumbers.map(({ box }) => box),
      ...rackParts.map(({ box }) => ({ ...box, height: 2 * box.height })),
    ],
    messages.flatMap(({ small, curve }) => (small ? [] : [curve])),
    hops.length > 1 ? hops : [],
  )

  const currentFile = findById(blocks, block)?.file ?? lastRequest?.file
  const facts = frame.recording.step(frame.cursor)?.facts ?? []
  return {
    viewModel,
    layout,
    toggles,
    shadedBlocks,
    clientHost,
    activeCards: findActiveCards(frame, viewModel.active, clientHost),
    isWriteRefused: facts.some(({ kind }) => kind === 'writeRefused' || kind === 'appendToLeasedFile'),
    appendedBlocks: reserved.appendedBlocks,
    client: layOutClientCard(layout, viewModel, reserved, currentFile || undefined),
    failedDisks: toggles.diskFailure ? findPermanentlyFailedNodes(frame) : new Set<Address>(),
    table: layOutMetadataTable(layout, viewModel, reserved, block, toggles.durability),
    datanodes: layOutDatanodes(layout, viewModel, toggles, reserved, shadedBlocks),
    roles: toggles.reasons ? explainDatanodeRoles(frame, viewModel, block, transfers[0]) : new Map<Address, string>(),
    hops,
    hopNumbers,
    answeredHops,
    rackParts,
    uplinks,
    links,
    heartbeatLines,
    captions,
    messages,
  }
}

function listHopsBetweenRacks({ datanodes }: HdfsViewModel, hops: readonly HopShape[]): BezierCurve[] {
  return hops.flatMap(({ from, to, route }) => {
    const [source, target] = [findByName(datanodes, from), findByName(datanodes, to)]
    return source && target && source.rack !== target.rack ? route : []
  })
}
