import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import {
  createCrossMarkSvgPath,
  curveToSvgPath,
  type Point,
  pointOnCurve,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { paintLine, paintText } from '../../../scene/graphics/tones.ts'
import { FigureArrow, type FigureArrowProps } from '../../../ui/marks/FigureArrow.tsx'
import { BoxText, LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { LINE_CAPTION_FONT_SIZE, PACKET_POSITIONS } from '../layout/corridorMarks.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { type HopShape, routeAcrossGap } from '../layout/messageRoutes.ts'
import { colorOfBlock } from '../model/blockColor.ts'
import type { HdfsRacksScene } from '../scene.ts'
import styles from './figure.module.css'
import { paintLink } from './paint.ts'

/** Draws a band along each slow link. The cards cover the ends of the bands. */
export function HdfsSlowLinks({ drawing: { hops, uplinks } }: { drawing: HdfsFigureAtStep }) {
  return (
    <g className={styles.corridor}>
      {uplinks.map((route, i) => (
        <g key={i}>
          <path stroke="var(--chg-tint)" strokeWidth={10} strokeLinecap="square" d={curveToSvgPath(route)} />
          {!hops.some((hop) => hop.route === route) && (
            <path {...paintLine('changed', 2)} strokeDasharray="6 5" d={curveToSvgPath(route)} />
          )}
        </g>
      ))}
    </g>
  )
}

const drawCross = (center: Point, reach: number) => (
  <path {...paintLine('failed', 3)} strokeLinecap="round" d={createCrossMarkSvgPath(center, reach)} />
)

/** White text on the color of the block. */
const NUMBER_LOOK = { shape: { fill: 'var(--key)', stroke: 'none' }, ...paintText('inverse'), width: Infinity }

/** A route is dotted until the data or the acknowledgment has traveled all of it. */
function describeHopArrow({ route, status, ack }: HopShape, hasPackets: boolean): FigureArrowProps {
  if (status === 'failed') return { path: route, tone: 'failed', line: 'dashed', head: 'none' }
  if (ack === undefined)
    return { path: route, tone: 'key', width: 3.5, line: status === 'done' || hasPackets ? 'solid' : 'dotted' }
  const path = {
    from: route.to,
    control: route.control2 ?? route.control,
    control2: route.control2 && route.control,
    to: route.from,
  }
  return { path, tone: 'message', width: 3, line: ack === 'ahead' ? 'dotted' : 'solid' }
}

/** Draws the lines between the cards: thin lines for metadata, and arrows for the data of a block. */
export function HdfsCorridor({ drawing }: { drawing: HdfsRacksScene }) {
  const { layout, viewModel, toggles, hops, links, answeredHops, shadedBlocks, isAnimating } = drawing
  const { client, namenode, hasBoldLines } = layout
  const pipelineColor = colorOfBlock(hops[0]?.transfer.block)
  return (
    <g className={styles.corridor} data-animating={isAnimating || undefined}>
      {layout.hasNamenode && layout.hasClient && (
        <>
          <path {...paintLink()} d={curveToSvgPath(routeAcrossGap(layout))} />
          {!viewModel.up.has(NAMENODE) && drawCross({ x: namenode.x - 14, y: rectCenter(client).y }, 6)}
        </>
      )}
      {links.map(({ name, route, isBroken }) => (
        <g key={name} data-broken={isBroken}>
          <path {...paintLink(isBroken)} d={curveToSvgPath(route)} />
          {isBroken && drawCross(pointOnCurve(route, 0.06), 5)}
        </g>
      ))}
      {hops.map((hop, i) => {
        const { route, status, transfer, from, to } = hop
        const opacity = transfer.block === undefined || shadedBlocks.has(transfer.block) ? 1 : 0.35
        // An acknowledgment or a read request draws the line on which it travels.
        const isCovered = !toggles.packets && status !== 'moving' && answeredHops.includes(hop)
        const crossAt = pointOnCurve(route, transfer.kind === 'read' || hop.ack ? 0.15 : 0.85)
        return (
          <g key={i} data-hop={`${from} ${to}`} data-block-color={colorOfBlock(transfer.block)} opacity={opacity}>
            {!isCovered && <FigureArrow {...describeHopArrow(hop, toggles.packets)} />}
            {status === 'failed' && drawCross(crossAt, 6)}
            {toggles.packets &&
              PACKET_POSITIONS.map((t, k) => {
                const box = rectCenteredAt(pointOnCurve(route, t), hasBoldLines ? 24 : 18)
                const number = (hops.length - 1 - i) * PACKET_POSITIONS.length + k + 1
                return <LabeledBox key={t} box={box} radius={4} {...NUMBER_LOOK} text={number} data-packet />
              })}
          </g>
        )
      })}
      <g data-block-color={pipelineColor}>
        {drawing.hopNumbers.map(({ box, number }) => (
          <LabeledBox key={number} box={box} {...NUMBER_LOOK} text={number} />
        ))}
      </g>
      {drawing.captions.map(({ text, tone, box }) => (
        <BoxText
          key={text}
          {...{ box, text }}
          {...paintText(tone)}
          size={LINE_CAPTION_FONT_SIZE}
          data-tone={tone}
          data-block-color={pipelineColor}
        />
      ))}
    </g>
  )
}
