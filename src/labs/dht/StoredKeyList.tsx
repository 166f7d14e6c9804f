import { maxOverItems } from '../../engine/text/collections.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../scene/frameFocus.ts'
import { useNotation } from '../../ui/narration/useNotation.ts'
import pane from '../../ui/panes/NodeInspector.module.css'
import { getOldAndNewStoredKeys } from './storedKeyChange.ts'

/** A list of up to this many keys is always shown in full. */
const MIN_SHOWN_KEYS = 3
/** A shortened list shows only as many keys as fit in this many digits. */
const MAX_TOTAL_DIGITS = 10

/** Ends a shortened list with a text such as "and 3 more". Renders nothing if the list is complete. */
export function OmittedItemCountLabel({ count }: { count: number }) {
  return count > 0 && <span className={pane.none}>and {count} more</span>
}

/** Lists a node's stored keys, and highlights the keys that the current step adds or removes. */
export function StoredKeyList<K extends object>({
  id,
  keys,
  focus,
  formatTooltip,
}: {
  id: DhtId
  keys: K
  focus: DisplayedStepDetails
  formatTooltip(keys: K): string
}) {
  const { formatKey, write } = useNotation()
  const { before, after, all } = getOldAndNewStoredKeys(focus, id, keys)
  if (all.length === 0) return <span className={pane.none}>none</span>
  const shown =
    all.length <= MIN_SHOWN_KEYS
      ? all
      : all.slice(0, Math.floor(MAX_TOTAL_DIGITS / maxOverItems(all, (key) => formatKey(key).length, 2)))
  return (
    <span className={pane.keys} title={write(formatTooltip(after))}>
      {shown.map((key) => {
        const isRemoved = !(key in after)
        const isAdded = !(key in before)
        return (
          <span key={key} className={`${pane.key} ${isRemoved || isAdded ? pane.changed : ''}`}>
            {isRemoved ? <s>{formatKey(key)}</s> : formatKey(key)}
            {isAdded && <span className="visually-hidden"> new</span>}
          </span>
        )
      })}
      <OmittedItemCountLabel count={all.length - shown.length} />
    </span>
  )
}
