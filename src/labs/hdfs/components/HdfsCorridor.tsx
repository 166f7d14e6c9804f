import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import {
  clamp,
  createCrossMarkSvgPath,
  type Point,
  pointBeforeEndOfLine,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import { LINE_CAPTION_FONT_SIZE } from '../layout/corridorMarks.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { type CorridorRoute, cornersOfRoute } from '../layout/messageRoutes.ts'
import type { BlockTransfer } from '../model/blockTransfers.ts'
import styles from './figure.module.css'

const pathOf = (route: CorridorRoute) => travelPathToSvg({ corners: cornersOfRoute(route) })

/** Returns a cross on the first segment of a path, near its start. */
const crossNear = ([start, next]: readonly Point[]) =>
  createCrossMarkSvgPath(pointBeforeEndOfLine(next as Point, start as Point, 20), 6)

/** Draws the lines between the cards: thin lines for metadata, and thick lines for the data of a block. */
export function HdfsCorridor({
  drawing: { layout, viewModel, hops, links, captions, shadedBlocks },
}: {
  drawing: HdfsFigureAtStep
}) {
  const { client, namenode, cards, hasBoldLines } = layout
  const opacityOf = ({ block }: BlockTransfer) => (block === undefined || shadedBlocks.has(block) ? 1 : 0.35)
  const headSize = hasBoldLines ? 15 : clamp(0.08 * (cards[0]?.width ?? 0), 10, 13)
  return (
    <g className={styles.corridor} data-bold={hasBoldLines}>
      <marker
        id="head-block-data"
        viewBox="0 0 10 10"
        refX="7"
        refY="5"
        markerWidth={headSize}
        markerHeight={headSize}
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M0 0 10 5 0 10z" fill="var(--key)" />
      </marker>
      {layout.hasNamenode && (
        <path className={styles.link} d={`M${client.x + client.width} ${rectCenter(client).y}H${namenode.x}`} />
      )}
      {layout.hasNamenode && !viewModel.up.has(NAMENODE) && (
        <path className={styles.cross} d={createCrossMarkSvgPath({ x: namenode.x - 14, y: rectCenter(client).y }, 6)} />
      )}
      {links.map(({ datanode, route, isBroken }) => (
        <g key={datanode}>
          <path className={styles.link} d={pathOf(route)} />
          {isBroken && <path className={styles.cross} d={crossNear(route.out)} />}
        </g>
      ))}
      {hops.map(({ route, back, status, transfer, from, to }, i) => (
        <g key={i} data-hop={`${from} ${to}`} data-status={status} opacity={opacityOf(transfer)}>
          <path
            className={styles.flow}
            d={pathOf(route)}
            markerEnd={status === 'failed' ? undefined : 'url(#head-block-data)'}
          />
          {status === 'failed' && (
            <path
              className={styles.cross}
              d={crossNear(transfer.kind === 'read' ? route.out : route.into.toReversed())}
            />
          )}
          {transfer.isAcknowledging && status === 'done' && (
            <path className={styles.acknowledgment} d={pathOf(back)} markerEnd="url(#head-route)" />
          )}
        </g>
      ))}
      {captions.map(({ text, look, ...box }) => (
        <g key={text} data-look={look}>
          <rect className={styles.captionBox} {...box} />
          <CenteredText box={box} className={styles.captionText} fontSize={LINE_CAPTION_FONT_SIZE}>
            {text}
          </CenteredText>
        </g>
      ))}
    </g>
  )
}
