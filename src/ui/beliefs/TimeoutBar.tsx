import { useRef } from 'react'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { BeliefTimeout } from '../../scene/beliefs.ts'
import { clamp } from '../../scene/graphics/geometry.ts'
import { useSimulatedTime, useTextOfSimulatedTime } from '../hooks/useSimulatedTime.ts'
import styles from './BeliefCard.module.css'

/** Formats a wait in the unit of its limit, as in "2.5 of 3 s". */
function formatWait(waited_us: Microseconds, limit_us: Microseconds): string {
  const [unit, size_us] = limit_us < 1e6 ? ['ms', 1e3] : ['s', 1e6]
  const limit = limit_us / size_us
  // Rounding down keeps a running timeout below its limit.
  const step = limit < 10 ? 0.5 : 10 ** Math.floor(Math.log10(limit) - 1)
  return `${Math.floor(waited_us / size_us / step) * step} of ${Number(limit.toFixed(1))} ${unit}`
}

/** A bar that fills while a node waits. The dots before it are the heartbeats of the same period, and move to the left. */
export function TimeoutBar({ start_us, due_us, heartbeats_us }: BeliefTimeout) {
  const dots = useRef<HTMLSpanElement>(null)
  const fill = useRef<HTMLSpanElement>(null)
  const limit_us = Math.max(1, due_us - start_us)
  const toPercent = (duration_us: Microseconds) => `${((100 * duration_us) / limit_us).toFixed(1)}%`
  const waitedAt = (now_us: Microseconds) => clamp(now_us - start_us, 0, limit_us)
  const label = useTextOfSimulatedTime((now_us) => formatWait(waitedAt(now_us), limit_us))
  useSimulatedTime((now_us) => {
    if (fill.current) fill.current.style.scale = `${toPercent(waitedAt(now_us))} 1`
    if (dots.current) dots.current.style.translate = toPercent(start_us - now_us)
  })
  useSimulatedTime((now_us) => {
    // An exported picture does not clip the dots that have left their box.
    for (const [i, time_us] of heartbeats_us?.entries() ?? [])
      dots.current?.children[i]?.toggleAttribute('hidden', now_us - time_us > limit_us)
  }, 'coarseReading')
  return (
    <span className={styles.wait} data-timeout>
      {heartbeats_us && (
        <span className={styles.heartbeats} title="Heartbeats">
          <span ref={dots}>
            {heartbeats_us.map((time_us) => (
              <i key={time_us} style={{ right: toPercent(start_us - time_us) }} />
            ))}
          </span>
        </span>
      )}
      <span className={styles.bar}>
        <span ref={fill} />
      </span>
      <span ref={label} className={styles.waited} translate="no" />
    </span>
  )
}
