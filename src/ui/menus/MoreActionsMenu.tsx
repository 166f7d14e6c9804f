import { ChevronDown, ChevronRight } from 'lucide-react'
import {
  createContext,
  type Dispatch,
  type MouseEvent,
  memo,
  type ReactNode,
  type SetStateAction,
  use,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useAreActionsInWhatIfList, useWhatIfSlots } from '../../store/whatIfSlots.ts'
import { BREAKPOINTS } from '../breakpoints.ts'
import { ActionForm } from '../controls/ActionForm.tsx'
import { Button } from '../controls/Button.tsx'
import {
  CloseMoreActionsMenuContext,
  ExpandedActionFormContext,
  useActionFormOpenState,
} from '../controls/openActionForm.ts'
import { useMediaQuery } from '../hooks/useMediaQuery.ts'
import { RunPageActionsContext } from '../stage/runPageActions.ts'
import {
  type ActionEntries,
  type ActionEntry,
  type CommandEntry,
  type FormEntry,
  flattenEntries,
  haveSameButton,
  type MenuEntry,
} from './actionEntries.ts'
import styles from './MoreActionsMenu.module.css'
import { Popup } from './Popup.tsx'
import { useSearchableActions } from './useSearchableActions.ts'

/** Whether the run page shows the lab's actions in one Actions menu, as it does on an upright phone. */
export function useHasSingleActionsMenu(): boolean {
  const isUprightPhone = useMediaQuery(`${BREAKPOINTS.phone} and ${BREAKPOINTS['not-short']}`)
  return use(RunPageActionsContext).target !== null && isUprightPhone
}

/** The More menu: the lab's actions for which the action bar has no space, and the entries that all labs share. */
export function useMoreMenuEntry(entries: ActionEntries): MenuEntry {
  return { label: 'More', name: 'More actions', entries: [entries, use(RunPageActionsContext).sharedEntries] }
}

/** The More menu of a page or view that has no action bar. */
export function MoreActionsMenu({ entries }: { entries?: ActionEntries }) {
  return <ActionList entries={useMoreMenuEntry(entries)} />
}

/** Draws actions, and lets the search find them. */
export function ActionList({ entries }: { entries: ActionEntries }) {
  const setOpenForm = use(ExpandedActionFormContext)?.[1]
  // The form that the user has chosen in the search. If it is in a menu, that menu must open first.
  const [requested, setRequested] = useState<string>()
  const isInWhatIfList = useAreActionsInWhatIfList()
  const openForm = (label: string) => setOpenForm?.(label)
  useSearchableActions(entries, (label, isInMenu) => (isInMenu && !isInWhatIfList ? setRequested : openForm)(label))
  const request = useMemo(
    () =>
      requested === undefined
        ? undefined
        : { openForm: () => setOpenForm?.(requested), end: () => setRequested(undefined) },
    [requested, setOpenForm],
  )
  return (
    <FormRequestContext value={request}>
      <Entries entries={entries} />
    </FormRequestContext>
  )
}

/** Opens the menu of an `ActionList` for a form. The menu then shows its submenus' entries as its own entries. */
const FormRequestContext = createContext<{ openForm(): void; end(): void } | undefined>(undefined)

function Entries({ entries }: { entries: ActionEntries }): ReactNode {
  const listed = flattenEntries(entries)
  const latest = useRef(listed)
  useLayoutEffect(() => {
    latest.current = listed
  })
  const findLatest = useCallback((id: string) => latest.current.find(([key]) => key === id)?.[1], [])
  const [openMenu, setOpenMenu] = useState<string>()
  // The menu's entry has gone, so the menu must not open again when the entry returns.
  if (openMenu !== undefined && !listed.some(([key]) => key === openMenu)) setOpenMenu(undefined)
  const openForm = use(ExpandedActionFormContext)
  const areAllOpen = useAreActionsInWhatIfList() || use(FormRequestContext) !== undefined
  return listed.map(([id, entry]) => {
    if (typeof entry === 'function') return <EntriesOfRun key={id} list={entry} />
    const mayFormBeOpen = 'fields' in entry && (!openForm || openForm[0] === entry.label)
    const isMenuOpen = id === openMenu
    const showsContent = areAllOpen || mayFormBeOpen || isMenuOpen
    return <Entry key={id} {...{ id, entry, findLatest, showsContent, isMenuOpen, setOpenMenu }} />
  })
}

function EntriesOfRun({ list }: { list: (opened: LoadedRun) => ActionEntries }) {
  const opened = useLoadedRun()
  return <Entries entries={opened && list(opened)} />
}

interface EntryProps {
  readonly id: string
  readonly entry: ActionEntry
  /** Returns the entry of the current step. `entry` can be older, as long as its button is the same. */
  readonly findLatest: (id: string) => ActionEntries
  /** Whether more than the button is on screen. */
  readonly showsContent: boolean
  readonly isMenuOpen: boolean
  readonly setOpenMenu: Dispatch<SetStateAction<string | undefined>>
}

/** A step changes most entries, but hardly any button. So a closed entry renders only if its button changes. */
const Entry = memo(
  function Entry(props: EntryProps) {
    const { entry } = props
    const faultsSlot = useWhatIfSlots(({ faults }) => faults)
    if (entry.isOnlyInWhatIfList && !faultsSlot) return null
    return entry.isFault && faultsSlot ? createPortal(renderEntry(props), faultsSlot) : renderEntry(props)
  },
  (before, next) => !before.showsContent && !next.showsContent && haveSameButton(before.entry, next.entry),
)

function renderEntry({ id, entry, findLatest, isMenuOpen, setOpenMenu }: EntryProps): ReactNode {
  if ('element' in entry) return entry.element
  if ('entries' in entry) {
    const setOpen = (isOpen: boolean) => setOpenMenu((open) => (isOpen ? id : open === id ? undefined : open))
    return <ActionsMenu {...entry} isOpen={isMenuOpen} onOpenChange={setOpen} />
  }
  // An entry with the same button is of the same kind.
  if ('fields' in entry)
    return (
      <Form
        key={entry.label}
        {...entry}
        onOpenChange={(isOpen) => (findLatest(id) as FormEntry | undefined)?.onOpenChange?.(isOpen)}
      />
    )
  const { label, hint, disabled, button } = entry
  return (
    <Button
      title={hint}
      disabled={disabled}
      onClick={() => (findLatest(id) as CommandEntry | undefined)?.run?.()}
      {...button}
    >
      {button?.children ?? label}
    </Button>
  )
}

function Form({ open = true, onOpenChange, ...form }: FormEntry) {
  const state = useActionFormOpenState(form.label)
  const setOpen = (isOpen: boolean) => {
    state.onOpenChange(isOpen)
    onOpenChange?.(isOpen)
  }
  return <ActionForm {...form} open={open && state.open} onOpenChange={setOpen} />
}

interface ActionsMenuProps extends MenuEntry {
  readonly isOpen: boolean
  readonly onOpenChange: (isOpen: boolean) => void
}

/** A menu of buttons and forms. Inside another such menu, it is a submenu. */
function ActionsMenu({ label, name = label, entries, isOpen, onOpenChange }: ActionsMenuProps) {
  const request = use(FormRequestContext)
  const closeParent = use(CloseMoreActionsMenuContext)
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const isInWhatIfList = useAreActionsInWhatIfList()
  if (isInWhatIfList || (request && closeParent)) return <Entries entries={entries} />
  const setOpen = (open: boolean) => {
    onOpenChange(open)
    request?.end()
  }
  const close = () => {
    setOpen(false)
    closeParent?.()
  }
  // Close the menu after a click on one of its buttons. The exception is a button that opens a form, because the form
  // is positioned next to that button.
  const closeAfterAction = ({ target, currentTarget }: MouseEvent<HTMLElement>) => {
    const button = (target as Element).closest('button')
    if (
      button &&
      currentTarget.contains(button) &&
      !button.ariaDisabled?.includes('true') &&
      !button.hasAttribute('aria-haspopup')
    )
      close()
  }
  const Chevron = closeParent ? ChevronRight : ChevronDown
  return (
    <Popup
      trigger={
        <Button weight="quiet" aria-label={name} data-more>
          {label}
          <Chevron size={15} />
        </Button>
      }
      side={closeParent && !isNarrow ? 'left' : 'bottom'}
      align="end"
      open={isOpen || request !== undefined}
      onOpenChange={setOpen}
      className={styles.menu}
      aria-label={name}
      onClick={closeAfterAction}
      // The menu has its position after the next frame, and the form opens beside it.
      onOpenAutoFocus={() => request && requestAnimationFrame(request.openForm)}
      data-actions-menu
    >
      <CloseMoreActionsMenuContext value={close}>
        <Entries entries={entries} />
      </CloseMoreActionsMenuContext>
    </Popup>
  )
}
