import { layOutCanKeyLabels } from '../../layout/canKeys.ts'
import type { CanLayout } from '../../layout/canLayout.ts'
import { svgDiamondPath } from '../../layout/curves.ts'
import type { CenteredRect, DhtFigurePartProps } from '../../layout/overlayLayout.ts'
import { isRequestTargetAKey } from '../../model/requestProgress.ts'
import { DhtFigureText } from '../DhtFigureText.tsx'
import { DhtRequestTargetMarker } from '../DhtRequestTargetMarker.tsx'
import styles from '../figure.module.css'

interface CanKeyMarkersProps extends DhtFigurePartProps<CanLayout> {
  stored: boolean
  covered: readonly CenteredRect[]
}

/** Draws the request's target point. If `stored` is true, also draws the points of all stored keys. */
export function CanKeyMarkers({ picture: { request }, plan, stored, covered }: CanKeyMarkersProps) {
  const target = plan.spots.find(({ key }) => key === request?.task.key)
  const keys = plan.spots.filter((spot) => (request && spot === target ? isRequestTargetAKey(request) : stored))
  return (
    <>
      <path className={styles.stored} d={keys.map(({ at }) => svgDiamondPath(at, keys.length > 80 ? 3 : 6)).join('')} />
      {request && target && <DhtRequestTargetMarker request={request} at={target.at} />}
      {layOutCanKeyLabels(
        keys,
        plan.tiles.map(({ box }) => box),
        [...plan.marks.values(), ...covered],
      ).map(({ key, at }) => (
        <DhtFigureText key={key} {...at} anchor="middle" tone="ofKey">
          {key}
        </DhtFigureText>
      ))}
    </>
  )
}
