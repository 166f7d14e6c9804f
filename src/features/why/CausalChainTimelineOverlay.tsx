import type { FeaturePropsBySlotName } from '../../ui/slots.tsx'
import styles from './CausalChainTimelineOverlay.module.css'
import { useWhyPanelStore } from './whyStore.ts'

/** Marks the steps of the causal chain on the timeline. */
export function CausalChainTimelineOverlay({ axis, trackY }: FeaturePropsBySlotName['TimelineOverlay']) {
  const links = useWhyPanelStore((why) => why.links)
  return (
    <g className={styles.links}>
      {links.map(
        ({ step, kind }, i) =>
          axis.first <= step &&
          step <= axis.last && (
            <circle key={i} className={styles[kind]} cx={axis.x(step)} cy={trackY} r={3.5} data-cause={step} />
          ),
      )}
    </g>
  )
}
