import { Button } from '../../ui/Button.tsx'
import { PhoneViewMenu } from '../../ui/LayerSwitches.tsx'
import { DhtForms } from '../dht/DhtForms.tsx'
import { maintainAll } from '../dht/maintenance.ts'
import { LAYERS } from './layers.ts'
import styles from './OverlayActions.module.css'
import type { Picture } from './picture/picture.ts'
import { seeksKey } from './picture/quest.ts'
import { standingOf } from './picture/standing.ts'

/** The action bar: forms for the requests that the user can send to the overlay at any step. */
export function OverlayActions({ picture: { frame, ids, rules, focusedNode, request } }: { picture: Picture }) {
  const live = ids.filter((id) => standingOf(frame, id) === 'member')
  const key = request && seeksKey(request) ? request.task.key : Math.floor((5 / 16) * 2 ** rules.bits)
  return (
    <div className={styles.bar}>
      {live.length > 0 && (
        <DhtForms
          bits={rules.bits}
          world={frame}
          live={live}
          selected={focusedNode}
          keys={{ sought: key, stored: key }}
        >
          <Button title="Every live node runs repair() once" onClick={maintainAll}>
            Repair all nodes
          </Button>
        </DhtForms>
      )}
      <PhoneViewMenu layers={LAYERS[rules.overlay]} />
    </div>
  )
}
