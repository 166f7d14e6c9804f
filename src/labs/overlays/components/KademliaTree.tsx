import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import type { KademliaLayout } from '../layout/kademliaLayout.ts'
import { type DhtFigurePartProps, estimateDhtTextWidth } from '../layout/overlayLayout.ts'
import { DhtRequestTargetMarker, OVERLAY_PAINTS } from './overlayMarks.tsx'

/** Draws the binary tree of IDs below its heading, and highlights the path to the key. */
export function KademliaTree({
  picture: { request, focusedNode, allIds, rules },
  plan: { tree, marks, figure, panel },
}: DhtFigurePartProps<KademliaLayout>) {
  const { edges, key, level } = tree
  const name = `k-buckets of node ${focusedNode}`
  const part = `${marks.size} of ${formatWithSeparators(allIds.length)} nodes shown`
  const headings = marks.size < allIds.length ? [`${name}; ${part}`, part] : [`${name} (dotted: not a contact)`, name]
  const width = figure.width - estimateDhtTextWidth(`key ${2 ** rules.bits}`) - 16
  return (
    <>
      <SmallFigureText x={figure.x} y={panel.y} text={firstTextThatFits(headings, width, 13) ?? headings.slice(-1)} />
      <path d={edges.map(({ path }) => path).join('')} {...paintLine('faint', 1.5)} />
      {key && <path d={key.path} {...paintLine('key', 2.5)} strokeLinejoin="round" />}
      {level >= 24 &&
        edges.map(({ path, bit, bitAt, leadsToKey }) => (
          <SmallFigureText
            key={path}
            {...bitAt}
            text={bit}
            anchor="middle"
            tone={leadsToKey ? 'key' : 'muted'}
            outline={6}
          />
        ))}
      {key && request && <DhtRequestTargetMarker request={request} at={key.at} />}
    </>
  )
}

/** Shades the part of the ID tree that each k-bucket covers, for the node whose routing table is shown. */
export function KademliaBucketAreas({
  picture: { rules },
  plan: { bands, labelWidth },
}: DhtFigurePartProps<KademliaLayout>) {
  return bands.map(({ bucket, box, known, live, isChanged }) => {
    const name = `bucket ${bucket}`
    const count = `${known} of ${formatWithSeparators(live)}`
    const isHigh = box.height >= 34
    const at = { x: box.x + 7, y: box.y + Math.min(13, box.height / (isHigh ? 4 : 2)) }
    return (
      <g key={bucket} data-bucket={bucket}>
        <rect {...box} rx={5} {...(isChanged ? OVERLAY_PAINTS.changed : { fill: 'var(--sunken)' })} />
        <SmallFigureText
          {...at}
          text={[`${name}: ${isHigh ? `1/${2 ** (rules.bits - bucket)} of IDs` : count}`, name]}
          width={labelWidth}
          tone="strong"
        />
        {isHigh && (
          <SmallFigureText
            x={at.x}
            y={at.y + 17}
            text={firstTextThatFits([`knows ${count} live nodes`, `knows ${count} nodes`], labelWidth, 13) ?? count}
          />
        )}
      </g>
    )
  })
}
