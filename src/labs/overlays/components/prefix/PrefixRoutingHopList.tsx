import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { getIdDigitCount, getRadixOfIdDigits } from '../../../../protocols/overlays/prefix/digits.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { compareIdDigitsWithKey } from '../../layout/digitBoxes.ts'
import {
  estimateDhtTextWidth,
  type OverlayRequestPanelProps,
  takeLastItemsThatFit,
} from '../../layout/overlayLayout.ts'
import { formatRequestTarget } from '../../model/requestProgress.ts'
import { getPrefixNextHopReason } from '../../model/routingReason.ts'
import { DhtFigureText, OmittedNodeCountLabel, pickFirstLabelThatFits } from '../DhtFigureText.tsx'
import styles from '../figure.module.css'
import { IdDigitRow } from '../IdDigitRow.tsx'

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
      <DhtFigureText x={x} y={yOf(0)} tone="ofKey">
        {formatRequestTarget(request)}
      </DhtFigureText>
      {digits(task.key, 0)}
      <DhtFigureText x={reasons} y={yOf(0)} tone="faint">{`in base ${getRadixOfIdDigits(rules)}`}</DhtFigureText>
      <path className={styles.rule} d={`M${x} ${y + line}h${width}`} />
      <OmittedNodeCountLabel x={x} y={yOf(1)} count={earlier} />
      {shown.map((hop, i) => {
        const row = i + 1 + Math.sign(earlier)
        const { label } = getPrefixNextHopReason(hop, task)
        const { id, forwarded } = hop
        const left = x + width - reasons
        return (
          <g key={i} data-station={id}>
            <DhtFigureText x={x} y={yOf(row)} tone="strong">
              {id}
            </DhtFigureText>
            {digits(id, row)}
            <DhtFigureText
              x={reasons}
              y={yOf(row)}
              maxWidth={left + 12}
              tone={forwarded === undefined ? 'ofKey' : i === shown.length - 1 ? 'ofMessage' : 'plain'}
            >
              {forwarded ? pickFirstLabelThatFits(left, `${label} → ${forwarded.to}`, label) : label}
            </DhtFigureText>
          </g>
        )
      })}
    </>
  )
}
