import { DropdownMenu } from 'radix-ui'
import { useRef, useState } from 'react'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { useSession } from '../../store/session/session.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { MenuContent, MenuInstructionRow } from '../../ui/menus/ContextMenu.tsx'
import { useHandleRequestToOpenMenu } from '../../ui/menus/useHandleRequestToOpenMenu.ts'
import type { PseudocodeLineVariant } from '../../ui/panes/lineVariant.ts'
import type { FeaturePropsBySlotName } from '../../ui/slots.tsx'
import { setPseudocodeLineVariant } from './codeMutations.ts'
import styles from './PseudocodeMutationMenu.module.css'

/** A menu that disables or replaces a line of pseudocode. A changed line also gets a Restore button. */
export function PseudocodeMutationMenu({ mutation, variant, text }: FeaturePropsBySlotName['ListingLineMenu']) {
  const set = (next: PseudocodeLineVariant) => setPseudocodeLineVariant(mutation.line, text, next)

  const [opening, setOpening] = useState<{ readonly instruction?: string }>()
  const whyUnavailable = useSession(({ opened }) => mutation.whyUnavailable?.(opened?.scenario.config))
  const renderItem = (next: PseudocodeLineVariant, label: string, code?: string) =>
    !areEqualAsJson(next, variant) && (
      <DropdownMenu.Item
        key={JSON.stringify(next)}
        className={menu.item}
        disabled={next !== 'own' && whyUnavailable !== undefined}
        onSelect={() => set(next)}
      >
        {label}
        {code !== undefined && <code className={menu.hint}>{code}</code>}
      </DropdownMenu.Item>
    )
  const trigger = useRef<HTMLButtonElement>(null)
  useHandleRequestToOpenMenu((request) => {
    // A lab can render its pseudocode twice, for wide and for narrow screens. Only the visible copy (with an
    // `offsetParent`) opens the menu.
    if (!('line' in request) || request.line !== mutation.line || !trigger.current?.offsetParent) return false
    trigger.current.scrollIntoView({ block: 'nearest' })
    setOpening(request)
    return true
  })
  return (
    <>
      <DropdownMenu.Root
        modal={false}
        open={opening !== undefined}
        onOpenChange={(isOpen) => setOpening(isOpen ? {} : undefined)}
      >
        <DropdownMenu.Trigger
          ref={trigger}
          className={styles.line}
          aria-label={`Disable or change this line: ${text}`}
          title="Disable or change this line"
        >
          ⋮
        </DropdownMenu.Trigger>
        <MenuContent sideOffset={2}>
          <MenuInstructionRow text={whyUnavailable ?? opening?.instruction} />
          <DropdownMenu.Label className={menu.title}>What if this line were different?</DropdownMenu.Label>
          {renderItem('own', 'Restore the original line', text)}
          {mutation.canDisable && renderItem('out', 'Disable this line')}
          {Object.entries(mutation.instead ?? {}).map(([name, code]) => renderItem({ as: name }, 'Replace with', code))}
        </MenuContent>
      </DropdownMenu.Root>
      {variant !== 'own' && (
        <span className={styles.changed}>
          {variant === 'out' ? 'Disabled' : 'Modified'}
          <button type="button" onClick={() => set('own')} aria-label={`Restore: ${text}`}>
            Restore
          </button>
        </span>
      )}
    </>
  )
}
