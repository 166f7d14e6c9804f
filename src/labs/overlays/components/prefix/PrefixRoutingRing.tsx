import { range } from 'd3-array'
import { isNodeUp } from '../../../../engine/kernel/world.ts'
import { getLeafSetRange, type PastryNodeState } from '../../../../protocols/overlays/pastry/routing.ts'
import { formatIdDigits, getRadixOfIdDigits } from '../../../../protocols/overlays/prefix/digits.ts'
import { distance, formatSvgPoint } from '../../../../scene/graphics/geometry.ts'
import { ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import { keyRangeBandSvgPath } from '../../../dht/ring/ringSizes.ts'
import type { DhtFigurePartProps } from '../../layout/overlayLayout.ts'
import type { PrefixRoutingRingLayout } from '../../layout/prefixLayout.ts'
import { DhtRequestTargetMarker } from '../overlayMarks.tsx'

/**
 * Draws the ID ring, divided by first digit, with the range of the focused node's leaf set and the request's target.
 */
export function PrefixRoutingRing({
  picture,
  plan,
  leaves,
}: DhtFigurePartProps<PrefixRoutingRingLayout> & { leaves?: boolean }) {
  const { rules, request, after, frame } = picture
  const { ring, spread, crowd, marks } = plan
  const spotOf = (id: number, offset: number) => ringPointAtId(ring, spread(id), offset)
  const part = ring.size / getRadixOfIdDigits(rules)
  const firsts = range(getRadixOfIdDigits(rules)).map((digit) => digit * part)
  const leafRange = leaves && rules.overlay === 'pastry' ? getLeafSetRange(after as PastryNodeState) : undefined
  const ticks = (isUp: boolean) =>
    crowd
      .filter((id) => isNodeUp(frame, id) === isUp)
      .map((id) => `M${formatSvgPoint(spotOf(id, isUp ? -6 : -13))}L${formatSvgPoint(spotOf(id, isUp ? 6 : -6))}`)
      .join('')
  const target = request && spotOf(request.task.key, 25)
  return (
    <>
      <g transform={`translate(${formatSvgPoint(ring.centre)})`}>
        {firsts.map((first, i) => (
          <path
            key={first}
            fill={i % 2 ? 'var(--band-b)' : 'var(--band-a)'}
            d={keyRangeBandSvgPath(ring, spread(first - 0.5), spread(first + part - 0.5))}
          />
        ))}
        {leafRange && (
          <path
            fill={TONES.plain.line}
            d={keyRangeBandSvgPath(ring, spread(leafRange[0]), spread(leafRange[1]), 3.6)}
          />
        )}
      </g>
      <path d={ticks(true)} {...paintLine('muted', crowd.length > 200 ? 0.4 : 2)} />
      <path d={ticks(false)} {...paintLine('failed', crowd.length > 200 ? 0.6 : 2)} />
      {firsts.map((first) => {
        const at = spotOf(first + part / 2, 32)
        const isFree =
          (target === undefined || distance(at, target) > 20) &&
          [...marks.values()].every((item) => item.width < 34 || distance(item.at, at) > item.width / 2 + 14)
        if (!isFree) return null
        const label = `${formatIdDigits(first, rules)[0]}…`
        return <SmallFigureText key={first} {...at} anchor="middle" tone="muted" text={label} />
      })}
      {request && target && <DhtRequestTargetMarker request={request} at={target} />}
    </>
  )
}
