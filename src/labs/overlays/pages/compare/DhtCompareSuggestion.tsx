import { ArrowRight } from 'lucide-react'
import { Button } from '../../../../ui/controls/Button.tsx'
import styles from './DhtComparePage.module.css'
import { DHT_DESCRIPTIONS } from './model/dhtDescriptions.ts'
import { type DhtCompareState, withDhtCompareNodeCount } from './urlState.ts'

const MANY_NODES = 1000

/** Appears after the last step, with a suggested experiment and a link to the next lesson. */
export function DhtCompareSuggestion({
  place,
  onPlace,
}: {
  place: DhtCompareState
  onPlace(place: DhtCompareState): void
}) {
  return (
    <div className={styles.next} data-aside>
      {place.nodes < MANY_NODES ? (
        <Button onClick={() => onPlace(withDhtCompareNodeCount(place, MANY_NODES))}>Try 1,000 nodes</Button>
      ) : (
        place.fail === 0 && (
          <Button onClick={() => onPlace({ ...place, fail: 50, step: 0 })}>Crash half of the nodes</Button>
        )
      )}
      <a href={`#${DHT_DESCRIPTIONS.can.lessonPath}`}>
        Next: Routing in CAN
        <ArrowRight size={16} aria-hidden="true" />
      </a>
    </div>
  )
}
