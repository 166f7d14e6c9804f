import {
  calculateBlockLossRisk,
  DISK_REPAIR_CHOICES,
  DISK_REPLICA_CHOICES,
  type diskFailuresUrlCodec,
  MAX_SAFE_LOSS_RISK,
} from '../../../page-models/hdfs/diskFailures.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { paintText } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import styles from '../components/figure.module.css'

export const DISK_REPAIR_LABELS = {
  never: 'never',
  yearly: '1 year',
  monthly: '1 month',
  weekly: '1 week',
  daily: '1 day',
  automatic: '1 hour',
}

export type DiskSettings = ReturnType<typeof diskFailuresUrlCodec.read>
export const keyOfDiskSettings = ({ days, replicas, repair }: DiskSettings) => `${days} ${replicas} ${repair}`

export interface RiskChartTries {
  isRevealed(cell: DiskSettings): boolean
  onTry(cell: DiskSettings): void
}

function formatRisk(risk: number): string {
  if (risk > 0.995) return '>99%'
  return risk < 0.0005 ? '<0.1%' : `${(100 * risk).toFixed(risk < MAX_SAFE_LOSS_RISK ? 1 : 0)}%`
}

/** A heat map of the risk by replicas and time to repair. It shows numbers, because small risks differ a lot. */
export function LossRiskChart({
  tries,
  settings,
  box,
}: {
  tries: RiskChartTries
  settings: DiskSettings
  box: PixelRect
}) {
  const width = box.width / (DISK_REPAIR_CHOICES.length + 0.4)
  const height = (box.height - 44) / DISK_REPLICA_CHOICES.length
  const cellAt = (column: number, row: number) => ({
    x: box.x + (column + 0.4) * width,
    y: box.y + 44 + row * height,
    width: width - 3,
    height: height - 3,
  })
  return (
    <g>
      <FigureText
        x={box.x}
        y={box.y + 11}
        {...paintText('strong')}
        text="Risk of losing any block, by replicas and repair"
      />
      {DISK_REPAIR_CHOICES.map((repair, column) => (
        <FigureText
          key={repair}
          x={cellAt(column + 0.48, 0).x}
          y={box.y + 32.5}
          anchor="middle"
          size={13}
          text={width < 58 ? DISK_REPAIR_LABELS[repair].replace('1 ', '') : DISK_REPAIR_LABELS[repair]}
        />
      ))}
      {DISK_REPLICA_CHOICES.map((replicas, row) => (
        <g key={replicas}>
          <BoxText box={cellAt(-0.7, row)} size={13} text={`${replicas}×`} />
          {DISK_REPAIR_CHOICES.map((repair, column) => {
            const [choice, cell] = [{ ...settings, replicas, repair }, cellAt(column, row)]
            const risk = tries.isRevealed(choice) ? calculateBlockLossRisk(choice) : undefined
            const text = risk === undefined ? '?' : formatRisk(risk)
            const isUnsafe = risk !== undefined && risk >= MAX_SAFE_LOSS_RISK
            return (
              <g
                key={repair}
                className={styles.card}
                data-risk-cell={`${replicas} ${repair}`}
                role="button"
                tabIndex={0}
                aria-label={`Replicas: ${replicas}, repair: ${DISK_REPAIR_LABELS[repair]}, risk: ${text}`}
                onClick={() => tries.onTry(choice)}
                onKeyDown={(event) => {
                  if (event.key !== 'Enter' && event.key !== ' ') return
                  event.preventDefault()
                  tries.onTry(choice)
                }}
              >
                <rect
                  {...cell}
                  rx={5}
                  fill={risk === undefined ? 'var(--page)' : isUnsafe ? 'var(--fail-tint)' : 'var(--msg-tint)'}
                  stroke={keyOfDiskSettings(choice) === keyOfDiskSettings(settings) ? 'var(--ink)' : 'none'}
                  strokeWidth={2}
                />
                <BoxText
                  box={cell}
                  width={Infinity}
                  {...paintText(risk === undefined ? 'muted' : isUnsafe ? 'failed' : 'strong')}
                  text={text}
                />
              </g>
            )
          })}
        </g>
      ))}
    </g>
  )
}
