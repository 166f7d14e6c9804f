import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { findById } from '../../../engine/text/collections.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import {
  convertMessagesToScreenPixels,
  getMessageRectBetweenSteps,
  type MessageDrawingModel,
} from '../../../scene/graphics/messagePlacement.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import { findBlockTransfers } from '../model/blockTransfers.ts'
import { explainDatanodeRoles } from '../model/datanodeNotes.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import { type ReservedBlockPositions, reserveBlockPositions } from '../model/reservedSlots.ts'
import { layOutHdfsMessages } from './capsules.ts'
import { type ClientCardLayout, layOutClientCard } from './clientFiles.ts'
import { type LineCaption, type NamenodeLink, placeLineCaptions } from './corridorMarks.ts'
import { type DatanodeShape, layOutDatanodes } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { type HopShape, layOutTransferHops, routeToNamenode } from './messageRoutes.ts'
import { layOutMetadataTable, type MetadataTableLayout } from './metadataTable.ts'

type HdfsViewToggles = Readonly<
  Record<
    'files' | 'racks' | 'metadata' | 'pipeline' | 'readPath' | 'reasons' | 'disks' | 'heartbeats' | 'daemons',
    boolean
  >
>

/** Everything that the HDFS figure draws at one step of the run. Only the messages are in screen pixels. */
export interface HdfsFigureAtStep {
  readonly viewModel: HdfsViewModel
  readonly layout: HdfsLayout
  readonly toggles: HdfsViewToggles
  /** The block that the user selected, or else the blocks of the current event. */
  readonly shadedBlocks: ReadonlySet<BlockId>
  /** The worker on which the user of the latest request runs, if the client's card stands for that user. */
  readonly clientHost: Address | undefined
  /** Whether the namenode refuses a write or an append in this step. */
  readonly isWriteRefused: boolean
  readonly appendedBlocks: ReadonlySet<BlockId>
  readonly client: ClientCardLayout
  readonly table: MetadataTableLayout
  readonly datanodes: readonly DatanodeShape[]
  readonly roles: ReadonlyMap<Address, string>
  readonly hops: readonly HopShape[]
  readonly links: readonly NamenodeLink[]
  readonly captions: readonly LineCaption[]
  readonly messages: readonly MessageDrawingModel<MessageTravelPath>[]
}

/** More lines between the namenode and the datanodes than this would hide each other. */
const MAX_LINKS = 24

export function layOutHdfsFigureAtStep(
  frame: Frame<MapReduceState>,
  viewModel: HdfsViewModel,
  layout: HdfsLayout,
  toggles: HdfsViewToggles,
  selectedBlock: BlockId | undefined,
  reserved: ReservedBlockPositions = reserveBlockPositions([viewModel]),
): HdfsFigureAtStep {
  const { lastRequest, blocks, up, datanodes } = viewModel
  const shadedBlocks = new Set(selectedBlock === undefined ? viewModel.currentBlocks : [selectedBlock])
  const [block] = shadedBlocks
  const user = lastRequest?.user
  const clientHost = user !== MAPREDUCE_CLIENT && up.has(MAPREDUCE_CLIENT) ? user : undefined
  const transfers = findBlockTransfers(frame, block, clientHost)
  const hops = layOutTransferHops(
    layout,
    transfers.filter(({ kind }) => (kind === 'read' ? toggles.readPath : toggles.pipeline)),
  )
  const messages = layOutHdfsMessages(frame, layout, hops, clientHost, toggles.heartbeats)
  const messageBoxes = messages.map((message) => getMessageRectBetweenSteps(message, 1))

  // While nothing else crosses the corridor, it shows the heartbeats, or where the namenode's entries point.
  const corridorTop = layout.namenode.y + layout.namenode.height
  const isIdle = hops.length === 0 && messages.every(({ small }, i) => small || (messageBoxes[i]?.y ?? 0) < corridorTop)
  const holders = blocks.flatMap(({ id, locations }) => (shadedBlocks.has(id) ? locations : []))
  const linked = toggles.heartbeats
    ? datanodes
    : datanodes.filter(({ name }) => toggles.metadata && holders.some(({ datanode }) => datanode === name))
  const hasWorkingNamenode = layout.hasNamenode && up.has(NAMENODE)
  const links = (hasWorkingNamenode && isIdle && linked.length <= MAX_LINKS ? linked : []).map(
    ({ name, isUp, silent_s }) => ({
      datanode: name,
      route: routeToNamenode(layout, name),
      isBroken: !isUp || silent_s > 0,
    }),
  )
  const linkName = toggles.heartbeats ? 'heartbeats' : `locations of ${shadedBlocks.size > 1 ? 'the blocks' : block}`

  const currentFile = findById(blocks, block)?.file ?? lastRequest?.file
  const facts = frame.recording.step(frame.cursor)?.facts ?? []
  return {
    viewModel,
    layout,
    toggles,
    shadedBlocks,
    clientHost,
    isWriteRefused: facts.some(({ kind }) => kind === 'writeRefused' || kind === 'appendToLeasedFile'),
    appendedBlocks: reserved.appendedBlocks,
    client: layOutClientCard(layout, viewModel, reserved, currentFile || undefined),
    table: layOutMetadataTable(layout, viewModel, reserved, block),
    datanodes: layOutDatanodes(layout, viewModel, toggles, reserved),
    roles: toggles.reasons ? explainDatanodeRoles(frame, viewModel, block, transfers[0]) : new Map(),
    hops,
    links,
    captions: placeLineCaptions(layout, hasWorkingNamenode, hops, links, linkName, messageBoxes),
    messages: convertMessagesToScreenPixels(messages, layout.zoom),
  }
}
