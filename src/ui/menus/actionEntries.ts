import { type ComponentProps, isValidElement, type ReactNode } from 'react'
import { shallow } from 'zustand/shallow'
import type { LoadedRun } from '../../store/session/openRun.ts'
import type { ActionFormProps } from '../controls/ActionForm.tsx'
import type { Button } from '../controls/Button.tsx'

interface Placement {
  /** Whether the action causes or ends a fault. The "What if…" list shows such actions as a group. */
  readonly isFault?: boolean
  readonly isOnlyInWhatIfList?: boolean
}

/** A button that acts at once. */
export interface CommandEntry extends Placement {
  readonly label: string
  readonly hint?: string
  readonly disabled?: boolean
  /** If omitted, the button does nothing, but can keep the focus. */
  readonly run?: () => void
  /** More props of the button. Its children replace the label on screen. */
  readonly button?: ComponentProps<typeof Button> & Readonly<Record<`data-${string}`, string>>
}

/** A button that opens a form. `open: false` keeps the form closed, and `onOpenChange` only observes the form. */
export interface FormEntry extends Placement, ActionFormProps {}

/**
 * A control that draws itself. The search lists it only if it has a label. The search calls `run`, or else opens the
 * control like a form, so the control must then call `useActionFormOpenState(label)`.
 */
interface CustomEntry extends Placement {
  readonly element: ReactNode
  readonly label?: string
  readonly run?: () => void
}

export interface MenuEntry extends Placement {
  readonly label: string
  /** The accessible name, if it differs from the label. */
  readonly name?: string
  readonly entries: ActionEntries
}

export type ActionEntry = CommandEntry | FormEntry | CustomEntry | MenuEntry

/**
 * Actions, from which both the menus and the search are built. As in JSX, lists can be nested, and `false` and
 * `undefined` are skipped. A function is called only when its entries are shown or searched.
 */
export type ActionEntries =
  ActionEntry | false | undefined | readonly ActionEntries[] | ((opened: LoadedRun) => ActionEntries)

/** `Array.isArray` does not narrow a readonly array. */
export const isEntryList = (entries: ActionEntries): entries is readonly ActionEntries[] => Array.isArray(entries)

/** Lists the entries with keys. A skipped entry keeps its index, so a button keeps the focus when its neighbors change. */
export function flattenEntries(entries: ActionEntries, key = ''): (readonly [key: string, entry: SingleEntry])[] {
  if (!entries) return []
  return isEntryList(entries) ? entries.flatMap((entry, i) => flattenEntries(entry, `${key}/${i}`)) : [[key, entries]]
}

type SingleEntry = Exclude<ActionEntries, false | undefined | readonly unknown[]>

/** Whether two entries look the same while their menu or form is closed. */
export function haveSameButton(a: ActionEntry, b: ActionEntry): boolean {
  const listLooks = (entry: ActionEntry): unknown[] => {
    if ('element' in entry) {
      const { element } = entry
      return isValidElement<object>(element)
        ? [element.type, element.key, ...Object.entries(element.props).flat()]
        : [element]
    }
    if ('entries' in entry) return ['menu', entry.name]
    if ('fields' in entry) return ['form', entry.open]
    return ['command', entry.hint, entry.disabled, ...Object.entries(entry.button ?? {}).flat()]
  }
  const [first, second] = [a, b].map((one) => [one.label, one.isFault, one.isOnlyInWhatIfList, ...listLooks(one)])
  return shallow(first, second)
}
