import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { getIdDigitCount, getRadixOfIdDigits } from '../../../../protocols/overlays/prefix/digits.ts'
import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import { compareIdDigitsWithKey } from '../../layout/digitBoxes.ts'
import {
  estimateDhtTextWidth,
  type OverlayRequestPanelProps,
  takeLastItemsThatFit,
} from '../../layout/overlayLayout.ts'
import { formatRequestTarget } from '../../model/requestProgress.ts'
import { getPrefixNextHopReason } from '../../model/routingReason.ts'
import { IdDigitRow, OmittedNodeCountLabel } from '../overlayMarks.tsx'

/** Lists the key's digits and, below them, the digits of each node on the path and the reason for its next hop. */
export function PrefixRoutingHopList({ request, rules, box: { x, y, width, height } }: OverlayRequestPanelProps) {
  const { task, hops } = request
  const line = clamp(height / 5.2, 24, 36)
  const { shown, earlier } = takeLastItemsThatFit(hops, height / line - 1)
  const names = estimateDhtTextWidth(`key ${2 ** rules.bits - 1}`) + 14
  const digitsWidth = Math.max(60, width - names - 116)
  const pitch = clamp(digitsWidth / getIdDigitCount(rules), 15, line - 4)
  const maxDigits = Math.min(getIdDigitCount(rules), Math.floor(digitsWidth / pitch + 0.01))
  const reasons = x + names + maxDigits * pitch + 10
  const yOf = (row: number) => y + (row + 0.5) * line
  const digits = (id: DhtId, row: number) => (
    <IdDigitRow
      x={x + names}
      y={yOf(row)}
      boxes={compareIdDigitsWithKey(id, task.key, rules, maxDigits)}
      pitch={pitch}
      height={line - 7}
      marks="prefix"
    />
  )
  return (
    <>
      <SmallFigureText x={x} y={yOf(0)} tone="key" text={formatRequestTarget(request)} />
      {digits(task.key, 0)}
      <SmallFigureText x={reasons} y={yOf(0)} tone="muted" text={`in base ${getRadixOfIdDigits(rules)}`} />
      <path {...paintLine('faint')} d={`M${x} ${y + line}h${width}`} />
      <OmittedNodeCountLabel x={x} y={yOf(1)} count={earlier} />
      {shown.map((hop, i) => {
        const row = i + 1 + Math.sign(earlier)
        const { label } = getPrefixNextHopReason(hop, task)
        const { id, forwarded } = hop
        const left = x + width - reasons
        return (
          <g key={i} data-station={id}>
            <SmallFigureText x={x} y={yOf(row)} tone="strong" text={id} />
            {digits(id, row)}
            <SmallFigureText
              x={reasons}
              y={yOf(row)}
              width={left + 12}
              tone={forwarded === undefined ? 'key' : i === shown.length - 1 ? 'message' : 'plain'}
              text={firstTextThatFits(forwarded ? [`${label} → ${forwarded.to}`] : [], left, 13) ?? label}
            />
          </g>
        )
      })}
    </>
  )
}
