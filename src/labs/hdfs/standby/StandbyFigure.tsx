import { LIVE_DATANODES } from '../../../page-models/hdfs/live/liveCluster.ts'
import type { NamenodeTableRow, simulateStandby } from '../../../page-models/hdfs/standby.ts'
import { columnOfRect } from '../../../scene/graphics/evenDivision.ts'
import { wrapText } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import styles from '../components/figure.module.css'
import { HdfsBlockIcon } from '../components/HdfsBlockIcon.tsx'
import { HdfsCardFrame } from '../components/HdfsCardFrame.tsx'
import { LocationChip } from '../components/NamenodeBox.tsx'
import feeds from './StandbyFigure.module.css'

interface StandbyFigureProps {
  readonly model: ReturnType<typeof simulateStandby>
  readonly hasFailed: boolean
  /** The result of the client's read, in words. */
  readonly result: string
  readonly size: ElementSize
  /** Whether an edit log that the standby does not receive is left out, because it has not been introduced yet. */
  readonly hidesUnusedLog?: boolean
}

/** The positions of the table's columns, as shares of its width. */
const COLUMNS = { File: 0, Block: 0.27, Datanodes: 0.52 }
const bottomOf = ({ y, height }: PixelRect) => y + height

/** Draws two namenodes. The files enter the standby's table from above, and the locations from below. */
export function StandbyFigure({ model, hasFailed, result, size, hidesUnusedLog }: StandbyFigureProps) {
  const { edits, active, standby, read, hasReports } = model
  const isNarrow = size.width < STAGE_PHONE_BREAKPOINT_px
  const zoom = Math.max(1, Math.min(size.width / 900, size.height / 480))
  const [width, height] = [size.width / zoom, Math.min(size.height / zoom, 520)]
  const [fontSize, inset, titleHeight] = isNarrow ? [13, 6, 22] : [15, 14, 34]
  const layout = { inset, titleHeight }
  const band = (top: number, bottom: number) => ({
    x: 1,
    y: top * height,
    width: width - 2,
    height: (bottom - top) * height,
  })
  const [top, middle, disks] = isNarrow
    ? [band(0.01, 0.16), band(0.24, 0.57), band(0.68, 0.88)]
    : [band(0.01, 0.18), band(0.27, 0.64), band(0.76, 0.99)]
  const cardWidth = Math.min(350, (isNarrow ? 0.49 : 0.36) * middle.width)
  const [left, right] = [
    { ...middle, width: cardWidth },
    { ...middle, x: width - 1 - cardWidth, width: cardWidth },
  ]
  const log = isNarrow ? top : { ...top, x: 0.6 * cardWidth, width: right.x - 0.2 * cardWidth }
  const client = isNarrow ? band(0.9, 0.995) : { ...middle, x: cardWidth + 36, width: right.x - cardWidth - 71 }
  const busY = bottomOf(middle) + 0.62 * (disks.y - bottomOf(middle))
  const cards = LIVE_DATANODES.map((name, i) => ({ name, box: columnOfRect(disks, 6, isNarrow ? 4 : 12, i) }))
  const reportsTo = ({ x }: PixelRect) => {
    const end = x + 0.72 * cardWidth
    const stubs = cards.map(({ box }) => `M${rectCenter(box).x} ${box.y}V${busY}H${end}`)
    return `${stubs.join('')}V${bottomOf(middle) + 3}`
  }
  const [writeX, replayX] = [0.8 * cardWidth, right.x + 0.12 * cardWidth]
  const arrow = (d: string, isOn: boolean) => <path className={isOn ? feeds.feed : styles.unallocated} d={d} />
  const label = (text: string, x: number, y: number, isOn: boolean, textAnchor?: 'end') => (
    <text className={isOn ? styles.order : styles.faint} {...{ x, y, textAnchor }} dy="0.35em">
      {text}
    </text>
  )
  const [hasLog, gapY] = [edits.length > 0, (bottomOf(top) + middle.y) / 2]
  const entries = {
    ...padRect(log, -inset),
    y: log.y + titleHeight + 2,
    height: log.height - titleHeight - 2 - 0.7 * inset,
  }
  const clientY = rectCenter(middle).y

  const drawTable = (card: PixelRect, rows: readonly NamenodeTableRow[]) => {
    const { x, width } = padRect(card, -inset)
    const pitch = (card.height - titleHeight - inset / 2) / (active.length + 0.8)
    const rowAt = (i: number) => ({ x, width, y: card.y + titleHeight + (i + 0.8) * pitch, height: pitch })
    const cell = (i: number, share: number, look: string, text: string) => (
      <CenteredText key={share} box={rowAt(i)} x={x + share * width} className={styles[look]}>
        {text}
      </CenteredText>
    )
    const [chipPitch, chipHeight] = [Math.min(42, 0.165 * width), Math.min(24, pitch - 3)]
    return (
      <>
        <g fontSize={13}>{Object.entries(COLUMNS).map(([name, share]) => cell(-0.9, share, 'faint', name))}</g>
        {active.map((_, i) => (
          <path key={i} className={styles.hairline} d={`M${x} ${rowAt(i).y}h${width}`} />
        ))}
        {rows.map(({ id, file, locations }, i) => (
          <g key={id}>
            {cell(i, COLUMNS.File, file ? 'subtitle' : 'failure', file ?? (width < 270 ? '?' : 'unknown'))}
            {cell(i, COLUMNS.Block, 'strong', id)}
            {locations.length === 0 && cell(i, COLUMNS.Datanodes, 'failure', 'unknown')}
            {locations.map((datanode, k) => {
              const at = { x: x + COLUMNS.Datanodes * width + k * chipPitch, y: rowAt(i).y + (pitch - chipHeight) / 2 }
              const box = { ...at, width: 0.93 * chipPitch, height: chipHeight }
              return <LocationChip key={datanode} {...{ datanode, box, fontSize }} status="live" />
            })}
          </g>
        ))}
      </>
    )
  }

  return (
    <svg
      className={styles.figure}
      {...size}
      role="img"
      aria-label={`Two namenodes. The client ${result}.`}
      data-key-object
    >
      <g transform={`scale(${zoom})`} fontSize={fontSize}>
        {!hasReports && arrow(reportsTo(right), false)}
        {!hasFailed && <path className={feeds.feed} data-muted d={reportsTo(left)} />}
        {hasReports && arrow(reportsTo(right), true)}
        {label(
          `${hasReports ? '' : 'no '}block reports`,
          right.x + 0.72 * cardWidth - 10,
          busY - 0.85 * fontSize,
          hasReports,
          'end',
        )}
        <g data-involved={hasLog} display={hidesUnusedLog && !hasLog ? 'none' : undefined}>
          {arrow(`M${writeX} ${middle.y}V${bottomOf(top) + 3}`, hasLog && !hasFailed)}
          {arrow(`M${replayX} ${bottomOf(top)}V${middle.y - 3}`, hasLog)}
          {hasLog && !hasFailed && label('writes', writeX - 10, gapY, hasLog, 'end')}
          {label(hasLog ? 'files and their blocks' : 'no edit log', replayX + 10, gapY, hasLog)}
          <HdfsCardFrame
            box={log}
            layout={layout}
            title="Edit log"
            subtitles={[hasLog ? 'shared, on three JournalNodes' : 'not shared with the standby']}
          />
          {edits.map(({ id, file }, i) => {
            const box = columnOfRect(entries, edits.length, 5, i)
            return (
              <g key={id} textAnchor="middle">
                <rect className={styles.workingDisks} {...box} rx={5} />
                <CenteredText box={box} className={styles.blockId}>
                  {file} + {id}
                </CenteredText>
              </g>
            )
          })}
        </g>
        <g className={`${styles.card} ${hasFailed ? styles.down : styles.active}`} data-static>
          <HdfsCardFrame
            box={left}
            layout={layout}
            title={isNarrow ? 'Active' : 'Active namenode'}
            subtitles={hasFailed ? ['disk failed'] : []}
          />
          {hasFailed ? (
            <CenteredText box={left} className={styles.failure} textAnchor="middle">
              Its table is lost.
            </CenteredText>
          ) : (
            drawTable(left, active)
          )}
        </g>
        <g className={`${styles.card} ${hasFailed ? styles.active : ''}`} data-static>
          <HdfsCardFrame
            box={right}
            layout={layout}
            title={isNarrow ? 'Standby' : 'Standby namenode'}
            subtitles={hasFailed ? ['has taken over', 'took over'] : []}
          />
          {drawTable(right, standby)}
        </g>
        <HdfsCardFrame
          box={isNarrow ? client : { ...client, y: clientY - 52, height: 104 }}
          layout={layout}
          title="Client"
          subtitles={[]}
        />
        <text className={read === 'succeeds' ? styles.blockId : styles.failure}>
          {wrapText(result, client.width - 2 * inset, fontSize, 3).map((line, i) => (
            <tspan
              key={line}
              x={client.x + (isNarrow ? 58 : inset)}
              y={isNarrow ? client.y + 18 : clientY + 4 + 20 * i}
            >
              {line}
            </tspan>
          ))}
        </text>
        {!isNarrow &&
          arrow(hasFailed ? `M${client.x + client.width} ${clientY}h32` : `M${client.x} ${clientY}h-32`, true)}
        {cards.map(({ name, box }) => {
          const disk = { ...padRect(box, -0.7 * inset), y: box.y + titleHeight }
          const pitch = (box.height - titleHeight - inset / 2) / 2
          return (
            <g key={name}>
              <rect className={styles.frame} {...box} rx={10} />
              <CenteredText box={{ ...box, height: titleHeight }} className={styles.name} textAnchor="middle">
                {box.width > 115 ? `Datanode ${name}` : name}
              </CenteredText>
              {active
                .filter(({ locations }) => locations.includes(name))
                .map(({ id }, i) => (
                  <HdfsBlockIcon
                    key={id}
                    id={id}
                    look="plain"
                    box={{ ...disk, y: disk.y + i * pitch, height: pitch - 3 }}
                  />
                ))}
            </g>
          )
        })}
      </g>
    </svg>
  )
}
