import { range } from 'd3-array'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import {
  createCrossMarkSvgPath,
  curveToSvgPath,
  pointOnCurve,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { useTargetKeyStep } from '../../../store/player/player.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import { LINE_CAPTION_FONT_SIZE, PACKET_POSITIONS } from '../layout/corridorMarks.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { routeAcrossGap } from '../layout/messageRoutes.ts'
import { BLOCK_COLOR_COUNT, colorOfBlock } from '../model/blockColor.ts'
import styles from './figure.module.css'

/** Draws a band along each slow link. The cards cover the ends of the bands. */
export function HdfsSlowLinks({ drawing: { hops, uplinks } }: { drawing: HdfsFigureAtStep }) {
  return (
    <g className={styles.corridor}>
      {uplinks.map((route, i) => (
        <g key={i}>
          <path className={styles.band} d={curveToSvgPath(route)} />
          {!hops.some((hop) => hop.route === route) && <path className={styles.uplink} d={curveToSvgPath(route)} />}
        </g>
      ))}
    </g>
  )
}

/** Draws the lines between the cards: thin lines for metadata, and arrows for the data of a block. */
export function HdfsCorridor({
  drawing: { layout, viewModel, toggles, hops, hopNumbers, links, timeoutMarks, answeredHops, captions, shadedBlocks },
}: {
  drawing: HdfsFigureAtStep
}) {
  const { client, namenode, hasBoldLines } = layout
  const pipelineColor = colorOfBlock(hops[0]?.transfer.block)
  const isAnimating = useTargetKeyStep() !== undefined
  return (
    <g className={styles.corridor} data-animating={isAnimating || undefined}>
      {range(BLOCK_COLOR_COUNT).map((color) => (
        <marker
          key={color}
          id={`head-block-${color}`}
          data-block-color={color}
          viewBox="0 0 10 10"
          refX="7"
          refY="5"
          markerWidth={hasBoldLines ? 16 : 13}
          markerHeight={19}
          markerUnits="userSpaceOnUse"
          orient="auto"
        >
          <path d="M0 0 10 5 0 10z" fill="var(--key)" />
        </marker>
      ))}
      {layout.hasNamenode && layout.hasClient && (
        <path className={styles.link} d={curveToSvgPath(routeAcrossGap(layout))} />
      )}
      {layout.hasNamenode && layout.hasClient && !viewModel.up.has(NAMENODE) && (
        <path className={styles.cross} d={createCrossMarkSvgPath({ x: namenode.x - 14, y: rectCenter(client).y }, 6)} />
      )}
      {links.map(({ name, route, isBroken }) => (
        <g key={name} data-broken={isBroken}>
          <path className={styles.link} d={curveToSvgPath(route)} />
          {isBroken && <path className={styles.cross} d={createCrossMarkSvgPath(pointOnCurve(route, 0.06), 5)} />}
        </g>
      ))}
      {timeoutMarks.map(({ box, text, isMissed }) => (
        <g key={text} className={styles.timeoutMark} data-missed={isMissed}>
          <rect {...box} rx={box.height / 2} />
          <CenteredText box={box} fontSize={14}>
            {text}
          </CenteredText>
        </g>
      ))}
      {hops.map((hop, i) => {
        const { route, status, transfer, from, to } = hop
        const opacity = transfer.block === undefined || shadedBlocks.has(transfer.block) ? 1 : 0.35
        // A message draws the line on which it travels.
        const hasMessage = !toggles.packets && (status === 'moving' || answeredHops.includes(hop))
        const crossAt = pointOnCurve(route, transfer.kind === 'read' || hop.ack ? 0.15 : 0.85)
        return (
          <g
            key={i}
            data-hop={`${from} ${to}`}
            data-block-color={colorOfBlock(transfer.block)}
            data-status={status}
            data-ack={hop.ack}
            opacity={opacity}
          >
            {!hasMessage && <path className={styles.flow} d={curveToSvgPath(route)} />}
            {status === 'failed' && <path className={styles.cross} d={createCrossMarkSvgPath(crossAt, 6)} />}
            {toggles.packets &&
              PACKET_POSITIONS.map((t, k) => {
                const box = rectCenteredAt(pointOnCurve(route, t), hasBoldLines ? 24 : 18)
                return (
                  <g key={t} className={styles.packet}>
                    <rect {...box} rx={4} />
                    <CenteredText box={box} className={styles.packetNumber} fontSize={14}>
                      {(hops.length - 1 - i) * PACKET_POSITIONS.length + k + 1}
                    </CenteredText>
                  </g>
                )
              })}
          </g>
        )
      })}
      {hopNumbers.map(({ box, number }) => (
        <g key={number} className={styles.packet} data-block-color={pipelineColor}>
          <rect {...box} rx={box.height / 2} />
          <CenteredText box={box} className={styles.hopNumber} fontSize={14}>
            {number}
          </CenteredText>
        </g>
      ))}
      {captions.map(({ text, look, box }) => (
        <CenteredText
          key={text}
          box={box}
          className={styles.caption}
          data-look={look}
          data-block-color={pipelineColor}
          fontSize={LINE_CAPTION_FONT_SIZE}
        >
          {text}
        </CenteredText>
      ))}
    </g>
  )
}
