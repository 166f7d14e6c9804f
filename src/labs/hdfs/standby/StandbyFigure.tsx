import type { ReactNode } from 'react'
import { LIVE_DATANODES, rackOfLiveDatanode } from '../../../page-models/hdfs/live/liveCluster.ts'
import type { NamenodeTableRow, simulateStandby } from '../../../page-models/hdfs/standby.ts'
import { CARD_DENSITIES, heightOfCard } from '../../../scene/graphics/cardLayout.ts'
import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { createFigureSpace, toSvgTransform } from '../../../scene/graphics/figureSpace.ts'
import { type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import { paintLine, paintText } from '../../../scene/graphics/tones.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { LocationChip } from '../components/NamenodeBox.tsx'
import { SUBTITLE_STYLE } from '../components/paint.ts'
import { layOutRackRow, RackOverview } from '../diagrams/RackOverview.tsx'
import { colorOfBlock } from '../model/blockColor.ts'
import styles from './StandbyFigure.module.css'

interface StandbyFigureProps {
  readonly model: ReturnType<typeof simulateStandby>
  /** The result of the client's read, in words. */
  readonly result: string
  readonly size: ElementSize
  /** The switches of the two feeds. */
  readonly switches?: readonly ReactNode[]
  readonly showsEditLog?: boolean
}

/** In a narrower figure, the edit log has no space between the namenodes, so it is above them. */
const MIN_WIDTH_FOR_ONE_ROW = 800

const bottomOf = ({ y, height }: PixelRect) => y + height

/** Draws two namenodes. The edit log fills the left half of the standby's table, and block reports the right half. */
export function StandbyFigure({ model, result, size, switches, showsEditLog = true }: StandbyFigureProps) {
  const { edits, newBlock, active, standby, read, hasFailed, hasLog, hasReports } = model
  const isNarrow = size.width < MIN_WIDTH_FOR_ONE_ROW
  const space = createFigureSpace(size, Math.max(1, Math.min(size.width / 1000, size.height / 520)))
  const [width, height] = [space.width, Math.min(space.height, 560)]
  const [fontSize, density] = width < 860 ? [13, CARD_DENSITIES[2]] : [15, CARD_DENSITIES[0]]
  const [inset, titleHeight] = [Math.min(10, density.padding), heightOfCard(density, 0) - 2]
  const band = (top: number, bottom: number, share = 0.995) => ({
    x: ((1 - share) * width) / 2,
    y: top * height,
    width: share * width,
    height: (bottom - top) * height,
  })
  const [client, log, middle, floor] = isNarrow
    ? [band(0, 0.07), band(0.08, 0.22), band(0.345, 0.66), band(0.805, 1)]
    : [band(0.02, 0.11, 0.36), band(0.16, 0.5, 0.156), band(0.16, 0.5), band(0.665, 0.99)]
  const left = columnOfRect(middle, 2, isNarrow ? 6 : 0.39 * width, 0)
  const right = { ...left, x: width - left.x - left.width }
  const bodyOf = (card: PixelRect, top = titleHeight + 20) => ({
    ...padRect(card, -inset),
    y: card.y + top,
    height: card.height - top - inset,
  })
  const halfOf = (box: PixelRect, index: number) => columnOfRect(box, 2, 3, index)
  const rowOf = (card: PixelRect, index: number) => rowOfRect(bodyOf(card), edits.length, 3, index)
  const datanodes = LIVE_DATANODES.map((name) => ({
    name,
    rack: rackOfLiveDatanode(name),
    slots: edits.map(({ id }, i) => ({
      id,
      look: active[i]?.locations.includes(name) ? ('chosen' as const) : undefined,
    })),
  }))
  const [busY, logY] = [
    floor.y - 0.02 * height,
    isNarrow ? (bottomOf(log) + middle.y) / 2 : rectCenter(rowOf(log, 1)).y,
  ]
  const racks = layOutRackRow(datanodes, floor, isNarrow ? 3 : 24)
  const ports = racks.flatMap(({ cards }) => cards).map(({ box }) => ({ ...rectCenter(box), y: box.y }))
  // The reports rise from the datanodes that are below the tables' right halves.
  const [activeX = 0, standbyX = 0] = [ports[isNarrow ? 2 : 1]?.x, ports.at(-1)?.x]
  const replayX = isNarrow ? right.x + 0.25 * left.width : (log.x + log.width + right.x) / 2 - 7
  const newestTable = standby.length < active.length ? left : right
  const clientY = rectCenter(client).y
  const drawFeed = (tone: Tone, isOn: boolean, ...corners: [x: number, y: number][]) => (
    <FigureArrow
      path={{ corners: corners.map(([x, y]) => ({ x, y })) }}
      {...(isOn ? { tone } : { tone: 'muted', line: 'dashed', head: 'none', opacity: 0.6 })}
    />
  )
  const servingX = rectCenter(hasFailed ? right : left).x

  const drawNamenode = (card: PixelRect, title: string, rows: readonly NamenodeTableRow[], note: string) => {
    const isLost = hasFailed && card === left
    const heading = { ...bodyOf(card, titleHeight), height: 20 }
    const drawCell = (row: PixelRect, share: number, tone: Tone, text: string) => (
      <FigureText
        x={row.x + share * heading.width + inset / 2}
        y={rectCenter(row).y}
        size={row === heading ? 13 : fontSize}
        {...paintText(tone)}
        text={text}
      />
    )
    return (
      <FigureCard
        box={card}
        density={density}
        status={isLost ? 'failed' : 'active'}
        title={isNarrow ? title : `${title} namenode`}
        note={hasFailed ? note : undefined}
        noteStyle={SUBTITLE_STYLE}
      >
        {isLost ? (
          <BoxText box={card} size={fontSize} {...paintText('failed')} text="Its table is lost." />
        ) : (
          <>
            {drawCell(heading, 0, 'muted', 'File')}
            {drawCell(heading, 0.265, 'muted', 'Block')}
            {drawCell(heading, 0.51, 'muted', 'Datanodes')}
            {edits.map((_, i) => {
              const { id, file, locations = [] } = rows[i] ?? {}
              const [names, places] = [halfOf(rowOf(card, i), 0), halfOf(rowOf(card, i), 1)]
              return (
                <g key={i}>
                  <g
                    className={styles.log}
                    data-feed={Boolean(file)}
                    data-block-color={colorOfBlock(id)}
                    data-new={Boolean(id) && id === newBlock && card === newestTable}
                  >
                    <rect className={styles.cell} {...names} rx={5} />
                    {id && drawCell(names, 0, file ? 'plain' : 'failed', file ?? '?')}
                    {id && drawCell(names, 0.265, 'key', id)}
                  </g>
                  <g className={styles.reports} data-feed={locations.length > 0}>
                    <rect className={styles.cell} {...places} rx={5} />
                    {id && locations.length === 0 && drawCell(names, 0.51, 'failed', 'unknown')}
                    {locations.map((datanode, k) => {
                      const box = columnOfRect(padRect(places, 2 - 0.6 * inset), locations.length, inset / 3, k)
                      return <LocationChip key={datanode} {...{ datanode, box, fontSize }} status="live" />
                    })}
                  </g>
                </g>
              )
            })}
          </>
        )}
      </FigureCard>
    )
  }

  return (
    <svg {...size} role="group" aria-label={`Two namenodes. The client ${result}.`} data-key-object>
      <g transform={toSvgTransform(space)} fontSize={fontSize}>
        {!isNarrow && (
          <>
            {drawFeed('muted', true, [width / 2, clientY], [servingX, clientY], [servingX, middle.y - 1])}
            <FigureCard box={client} title="" />
          </>
        )}
        <BoxText
          box={client}
          width={Infinity}
          size={fontSize}
          {...paintText(read === 'succeeds' ? 'strong' : 'failed')}
          text={`The client ${result}`}
        />
        <RackOverview racks={racks} hasNames={!isNarrow} />
        <g className={styles.reports}>
          {drawFeed('message', hasReports, [standbyX, busY], [standbyX, bottomOf(middle) + 1])}
          {drawFeed('message', !hasFailed, [activeX, busY], [activeX, bottomOf(middle) + 1])}
          <path d={ports.map(({ x, y }) => `M${x} ${y}V${busY}H${standbyX}`).join('')} {...paintLine('message', 1.5)} />
          <foreignObject
            x={standbyX - (switches ? 146 : 180)}
            y={(bottomOf(middle) + busY) / 2 - 21}
            width={170}
            height={44}
          >
            {switches?.[1] ?? (
              <span className={styles.switch}>{hasReports ? 'Block reports' : 'No block reports'}</span>
            )}
          </foreignObject>
        </g>
        {showsEditLog && (
          <g className={styles.log}>
            {isNarrow
              ? drawFeed('key', !hasFailed, [width - replayX, middle.y], [width - replayX, bottomOf(log) + 1])
              : drawFeed('key', !hasFailed, [left.x + left.width, logY], [log.x - 1, logY])}
            {isNarrow
              ? drawFeed('key', hasLog, [replayX, bottomOf(log)], [replayX, middle.y - 1])
              : drawFeed('key', hasLog, [log.x + log.width, logY], [right.x - 1, logY])}
            <FigureCard box={log} density={density} title="Edit log" />
            <FigureText
              x={log.x + (isNarrow ? 70 : density.padding)}
              y={isNarrow ? log.y + 11 : bodyOf(log).y - 12.5}
              size={13}
              tone="muted"
              text="on 3 machines"
            />
            {active.map(({ id, file }, i) => {
              const box = isNarrow ? columnOfRect(bodyOf(log, titleHeight), edits.length, 3, i) : rowOf(log, i)
              return (
                <g key={id} className={styles.log} data-new={id === newBlock} data-block-color={colorOfBlock(id)}>
                  <rect className={styles.cell} {...box} rx={5} />
                  <BoxText box={box} width={Infinity} size={fontSize} {...paintText('key')} text={`${file} + ${id}`} />
                </g>
              )
            })}
            <foreignObject
              {...(isNarrow
                ? { x: replayX - 88, y: logY - 22, width: 112, height: 44 }
                : { x: replayX - 35, y: logY - 39, width: 70, height: 62 })}
            >
              {switches?.[0]}
            </foreignObject>
          </g>
        )}
        {drawNamenode(left, 'Active', active, 'disk failed')}
        {drawNamenode(right, 'Standby', standby, 'took over')}
      </g>
    </svg>
  )
}
