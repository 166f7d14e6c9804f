import { pairs } from 'd3-array'
import { type ReactNode, useContext } from 'react'
import { findById } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { LiveHdfsDatanode, LiveHdfsFigureState } from '../../../page-models/hdfs/live/liveCluster.ts'
import type { LiveSnapshot } from '../../../page-models/live/LiveSession.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { columnOfRect } from '../../../scene/graphics/evenDivision.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintText } from '../../../scene/graphics/tones.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { type ElementSize, useMeasuredSize } from '../../../ui/hooks/useElementSize.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LiveNodeButton, LiveNodeGroupContext } from '../../live/LiveNodes.tsx'
import { HdfsBlockIcon } from '../components/HdfsBlockIcon.tsx'
import { HeartbeatTimeoutMark } from '../components/HeartbeatTimeoutMark.tsx'
import { paintLink } from '../components/paint.ts'
import {
  formatOverviewTitle,
  layOutRackRow,
  type OverviewDatanode,
  RackOverview,
  slotOnDisk,
} from '../diagrams/RackOverview.tsx'
import { describeLiveNamenode, listLiveFileCaptions } from './describeNamenode.ts'
import styles from './LiveHdfsPage.module.css'

interface Props {
  /** Without `nodes`, the cluster is a recording, in which the user cannot crash anything. */
  readonly snapshot: Pick<LiveSnapshot<LiveHdfsFigureState>, 'figure' | 'settings'> &
    Partial<Pick<LiveSnapshot, 'nodes'>>
  /** The namenode's result at the end of a recording. It replaces the current activity. */
  readonly result?: string
  /** Appears at the end of the namenode's box. */
  readonly children?: ReactNode
}

const positionOf = ({ x, y, width, height }: PixelRect) => ({ left: x, top: y, width, height })

/** The cluster as the lessons draw it: the file and the namenode above, and the racks below. */
export function LiveHdfsCluster(props: Props) {
  const [box, size] = useMeasuredSize()
  return (
    <div ref={box} className={styles.cluster}>
      {size && <Cluster {...props} size={size} />}
    </div>
  )
}

function Cluster({ snapshot, result, children, size }: Props & { size: ElementSize }) {
  const { nodes } = snapshot
  const isNamenodeDown = snapshot.figure.namenode === 'down'
  const namenodeAction = isNamenodeDown ? 'Restart' : 'Crash'
  const { onChange } = useContext(LiveNodeGroupContext)
  const { datanodes, blocks } = snapshot.figure
  const { replicas = 0, timeout = 0 } = snapshot.settings
  const file = { x: 1, y: 22, width: size.width - 2, height: size.height > 420 ? 0.125 * size.height : 42 }
  // A recording has its own timeline for the state of the file.
  const namenode = { ...file, y: nodes ? 1.2 * file.height + file.y : 1, height: nodes ? 48 : 38 }
  const corridor = { y: namenode.y + namenode.height, height: Math.max(26, 0.12 * size.height) }
  const top = corridor.y + corridor.height
  const isNarrow = size.width < 700
  // A narrow recording has space only for the names of the racks.
  const hasNotes = nodes !== undefined || !isNarrow
  const replacement = isNarrow ? 'new disk' : 'new empty disk'
  const footerHeight = nodes ? 78 : hasNotes ? 54 : 24
  const running = datanodes.flatMap(({ name, status }) => (status === 'up' || status === 'new' ? name : []))
  const countLive = ({ holders }: LiveBlock) => holders.filter((name) => running.includes(name)).length
  const disks = datanodes.map((datanode) => ({
    ...datanode,
    failure: FAILURE_LABELS[datanode.status],
    isRestarting: datanode.status === 'restarting',
    slots: blocks.map((block) => describeSlot(datanode, block, countLive(block) < replicas, size.width > 950)),
  }))
  const racks = layOutRackRow(disks, { ...file, y: top, height: size.height - top }, footerHeight)
  const cards = racks.flatMap((rack) => rack.cards)
  const xOf = (node: string) => rectCenter(cards.find(({ name }) => name === node)?.box ?? file).x
  const captions = listLiveFileCaptions(snapshot.figure)
  return (
    <>
      <svg {...size} role="img" aria-label="The blocks and their replicas">
        {nodes && (
          <>
            <FigureText x={file.x} y={9} {...paintText('strong')} text="log.txt" />
            <FigureText
              x={file.x + 54}
              y={9.5}
              size={13}
              text={firstTextThatFits(captions, file.width - 54, 13) ?? captions.slice(-1)}
            />
            {blocks.map((block, i) => {
              const { id, isLost, isRewritten } = block
              const live = countLive(block)
              const box = columnOfRect(file, blocks.length, 4, i)
              const counts = [...(live < replicas ? [] : [formatCount(live, 'replica')]), `${live} of ${replicas}`]
              const details = isRewritten && live === replicas ? ['new data', 'new'] : counts
              return (
                <HdfsBlockIcon
                  key={id}
                  {...{ id, box }}
                  look={isLost ? 'lost' : live < replicas ? 'atRisk' : 'chosen'}
                  detail={isLost ? 'lost' : firstTextThatFits(details, box.width - 10, 13)}
                />
              )
            })}
          </>
        )}
        <RackOverview racks={racks} hasNames={!nodes} hasTitles={!nodes} />
        {cards.map(({ name, box }) => (
          <path
            key={name}
            {...paintLink(isNamenodeDown || !running.includes(name))}
            d={`M${xOf(name)} ${corridor.y}V${box.y}`}
          />
        ))}
        {hasNotes &&
          cards.map(({ name, status, returnsIn_s, box }) =>
            (returnsIn_s > 0
              ? [status === 'failed' ? replacement : 'back', `in ${Math.ceil(returnsIn_s)} s`]
              : [status === 'new' ? 'new disk' : '']
            ).map((line, i) => (
              <FigureText
                key={`${name} ${i}`}
                x={xOf(name)}
                y={box.y + box.height + 11.5 + 14 * i}
                anchor="middle"
                size={13}
                text={line}
              />
            )),
          )}
        {blocks.map((block, row) => (
          <LatestCopy key={block.id} {...{ block, cards }} rowOf={(card) => slotOnDisk(card, blocks.length, row)} />
        ))}
        {cards.map(({ name, box, silent_s, isMarkedDead }) => {
          const waited_s = Math.min(timeout, Math.floor(silent_s))
          const width = Math.min(box.width, 84)
          const mark = { x: xOf(name) - width / 2, y: corridor.y + corridor.height / 2 - 11, width, height: 22 }
          const texts = isMarkedDead ? ['dead'] : [`${waited_s} of ${timeout} s`, `${waited_s} s`]
          return (
            silent_s > 0 &&
            !isNamenodeDown && (
              <HeartbeatTimeoutMark
                key={name}
                box={mark}
                isMissed={isMarkedDead}
                width={width - 6}
                size={13}
                text={texts}
              />
            )
          )
        })}
      </svg>
      <p className={styles.namenode} style={positionOf(namenode)} data-down={isNamenodeDown}>
        <span>
          <b>Namenode</b> {result ?? describeLiveNamenode(snapshot.figure, timeout)}
        </span>
        {children}
        {nodes && (
          <Button
            aria-label={`${namenodeAction} the namenode`}
            onClick={() => onChange(isNamenodeDown ? 'up' : 'down', NAMENODE)}
          >
            {namenodeAction}
          </Button>
        )}
      </p>
      {nodes &&
        cards.map(({ name, failure, box }) => (
          <div key={name} className={styles.target} style={positionOf(box)}>
            <LiveNodeButton
              id={name}
              condition={findById(nodes, name)?.condition ?? 'up'}
              text={formatOverviewTitle(name, failure, box)}
              crashLabel="Destroy disk of"
              menuSide="top"
            />
          </div>
        ))}
      {nodes &&
        racks.map(({ name, box }) => (
          <div key={name} className={styles.rack} style={positionOf({ ...box, y: size.height - 42, height: 34 })}>
            <Button onClick={() => onChange('down', name)}>Destroy rack {name}</Button>
          </div>
        ))}
    </>
  )
}

const FAILURE_LABELS: Partial<Record<LiveHdfsDatanode['status'], string>> = {
  restarting: 'restarts',
  failed: 'disk failed',
}

type LiveBlock = LiveHdfsFigureState['blocks'][number]

interface LatestCopyProps {
  readonly block: LiveBlock
  readonly cards: readonly { name: string; box: PixelRect }[]
  rowOf(card: PixelRect): PixelRect
}

/** Draws the block's latest copy. Its arrow runs along the block's own row, so that no two arrows overlap. */
function LatestCopy({ block: { copies, holders, lostOn }, cards, rowOf }: LatestCopyProps) {
  const copy = copies.at(-1)
  if (!copy) return null
  const [from = 0, to = 0] = [copy.from, copy.to].map((node) => cards.findIndex(({ name }) => name === node))
  // The line skips the replicas on its path, so that it crosses no text.
  const rows = cards
    .slice(Math.min(from, to), Math.max(from, to) + 1)
    .filter(({ name }) => [copy.from, copy.to, ...holders, ...lostOn].includes(name))
    .map(({ box }) => rowOf(box))
  const ordered = from < to ? rows : rows.toReversed()
  const edgeOf = (row: PixelRect, isRight: boolean) => ({ x: row.x + (isRight ? row.width : 0), y: rectCenter(row).y })
  return pairs(ordered).map(([start, end], i) => (
    <FigureArrow
      key={i}
      path={{ corners: [edgeOf(start, from < to), edgeOf(end, from > to)] }}
      tone={copy.isWasted ? 'failed' : 'strong'}
      width={3}
      head={end === ordered.at(-1) ? 'solid' : 'none'}
    />
  ))
}

/** A wide slot also names the source of a new replica. */
function describeSlot(
  { name, status }: LiveHdfsDatanode,
  block: LiveBlock,
  isAtRisk: boolean,
  isWide: boolean,
): OverviewDatanode['slots'][number] {
  const copy = block.copies.findLast(({ to }) => to === name)
  const id = copy && isWide ? `${block.id} from ${copy.from}` : block.id
  if (block.lostOn.includes(name)) return { id, look: 'lost' }
  if (!block.holders.includes(name)) return { id, look: copy && 'coming' }
  return { id, look: status === 'restarting' ? 'unavailable' : isAtRisk && !copy ? 'atRisk' : 'chosen' }
}
