import { keyNames } from '../drawing/canKeys.ts'
import type { CanPlan } from '../drawing/canPlan.ts'
import { diamondPath } from '../drawing/curves.ts'
import type { Patch } from '../drawing/plan.ts'
import type { Picture } from '../picture/picture.ts'
import { seeksKey } from '../picture/quest.ts'
import styles from './figure.module.css'
import { Sought } from './Sought.tsx'
import { Words } from './Words.tsx'

/** Draws the request's target point. If `stored` is true, also draws the points of all stored keys. */
export function CanKeys({
  picture: { request },
  plan,
  stored,
  covered,
}: {
  picture: Picture
  plan: CanPlan
  stored: boolean
  covered: readonly Patch[]
}) {
  const sought = plan.spots.find(({ key }) => key === request?.task.key)
  const keys = plan.spots.filter((spot) => (request && spot === sought ? seeksKey(request) : stored))
  return (
    <>
      <path className={styles.stored} d={keys.map(({ at }) => diamondPath(at, keys.length > 80 ? 3 : 6)).join('')} />
      {request && sought && <Sought request={request} at={sought.at} />}
      {keyNames(
        keys,
        plan.tiles.map(({ box }) => box),
        [...plan.marks.values(), ...covered],
      ).map(({ key, at }) => (
        <Words key={key} {...at} anchor="middle" tone="ofKey">
          {key}
        </Words>
      ))}
    </>
  )
}
