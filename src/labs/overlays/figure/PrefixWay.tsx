import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { getDigitBase, getIdDigitCount } from '../../../protocols/overlays/prefix/digits.ts'
import type { OverlaySettings } from '../../../protocols/overlays/rules.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import { digitBoxes } from '../drawing/digitBoxes.ts'
import { lastThatFit, SMALL } from '../drawing/plan.ts'
import type { Quest } from '../picture/quest.ts'
import { soughtText } from '../picture/quest.ts'
import { reasonOf } from '../picture/reason.ts'
import { DigitRow } from './DigitRow.tsx'
import styles from './figure.module.css'
import { firstFitting, Words } from './Words.tsx'

/** Lists the key's digits and, below them, the digits of each node on the path and the reason for its next hop. */
export function PrefixWay({
  request,
  rules,
  box: { x, y, width, height },
}: {
  request: Quest
  rules: OverlaySettings
  box: PixelRect
}) {
  const { task, hops } = request
  const line = Math.max(24, Math.min(36, height / 5.2))
  const { shown, earlier } = lastThatFit(hops, height / line - 1)
  const names = estimateTextWidth(`key ${2 ** rules.bits - 1}`, SMALL) + 14
  const room = Math.max(60, width - names - 116)
  const pitch = Math.max(15, Math.min(line - 4, room / getIdDigitCount(rules)))
  const most = Math.min(getIdDigitCount(rules), Math.floor(room / pitch + 0.01))
  const reasons = x + names + most * pitch + 10
  const yOf = (row: number) => y + (row + 0.5) * line
  const digits = (id: DhtId, row: number) => (
    <DigitRow
      x={x + names}
      y={yOf(row)}
      boxes={digitBoxes(id, task.key, rules, most)}
      pitch={pitch}
      height={line - 7}
      marks="prefix"
    />
  )
  return (
    <>
      <Words x={x} y={yOf(0)} tone="ofKey">
        {soughtText(request)}
      </Words>
      {digits(task.key, 0)}
      <Words x={reasons} y={yOf(0)} tone="faint">{`in base ${getDigitBase(rules)}`}</Words>
      <path className={styles.rule} d={`M${x} ${y + line}h${width}`} />
      {earlier > 0 && (
        <Words x={x} y={yOf(1)} tone="faint">{`${earlier} earlier ${earlier === 1 ? 'node' : 'nodes'}`}</Words>
      )}
      {shown.map((station, i) => {
        const row = i + 1 + Math.sign(earlier)
        const { label } = reasonOf(station, task)
        const { id, forwarded } = station
        const left = x + width - reasons
        return (
          <g key={i} data-station={id}>
            <Words x={x} y={yOf(row)} tone="strong">
              {id}
            </Words>
            {digits(id, row)}
            <Words
              x={reasons}
              y={yOf(row)}
              maxWidth={left + 12}
              tone={forwarded === undefined ? 'ofKey' : i === shown.length - 1 ? 'ofMessage' : 'plain'}
            >
              {forwarded ? firstFitting(left, `${label} → ${forwarded.to}`, label) : label}
            </Words>
          </g>
        )
      })}
    </>
  )
}
