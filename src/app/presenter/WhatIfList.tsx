import { X } from 'lucide-react'
import { type KeyboardEvent, type ReactNode, type Ref, useId } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { LabViews } from '../../labs/lab.ts'
import { suggestNodesToCrash } from '../../scene/startingPoints.ts'
import { performAction } from '../../store/session/performAction.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useWhatIfSlots } from '../../store/whatIfSlots.ts'
import { ActionForm } from '../../ui/controls/ActionForm.tsx'
import { choiceField } from '../../ui/controls/actionFields.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { VERTICAL_ARROW_DIRECTIONS } from '../../ui/verticalArrowKeys.ts'
import { buildTryItEntry } from '../try-it/planTryItEntry.ts'
import { DROP_MESSAGE_FEATURE } from '../try-it/tryItFeatures.ts'
import { closePresenterSettings } from './settingChanges.ts'
import styles from './WhatIfList.module.css'

const setRequestsSlot = (requests: HTMLElement | null) => useWhatIfSlots.setState({ requests })
const setFaultsSlot = (faults: HTMLElement | null) => useWhatIfSlots.setState({ faults })

interface WhatIfListProps {
  ref: Ref<HTMLElement>
  views: LabViews
  /** The button that discards the changes. */
  children: ReactNode
}

/** A column beside the presented run, with the entries of the lab's action bar and its main settings. */
export function WhatIfList({ ref, views, children }: WhatIfListProps) {
  return (
    <section ref={ref} className={styles.list} aria-label="What if…" tabIndex={-1} onKeyDown={moveFocusWithArrowKey}>
      <div className={styles.groups}>
        <Group title="Faults">
          <div ref={setFaultsSlot} className={styles.actions} />
          <div className={styles.actions}>
            <SharedFaults views={views} />
          </div>
        </Group>
        <Group title="Requests">
          <div ref={setRequestsSlot} className={styles.actions} />
        </Group>
        <Group title="Settings">
          <div className={styles.settings}>
            {views.QuickSettings && <views.QuickSettings />}
            <views.Parameters />
          </div>
        </Group>
      </div>
      <div className={styles.exits}>
        {children}
        <button type="button" aria-label="Close the list" title="Close the list" onClick={closePresenterSettings}>
          <X />
        </button>
      </div>
    </section>
  )
}

function Group({ title, children }: { title: string; children: ReactNode }) {
  const id = useId()
  return (
    <div className={styles.group} role="group" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {children}
    </div>
  )
}

/** The faults that a lab offers through its figure instead of its action bar. */
function SharedFaults({ views }: { views: LabViews }) {
  const opened = useLoadedRun()
  if (opened === undefined) return null
  const { frame } = opened
  const crashLabel = views.tryIt?.crashLabel
  const renderNodeForm = (label: string, submitLabel: string, verb: string, nodes: readonly Address[]) =>
    nodes.length > 0 && (
      <ActionForm
        label={label}
        submitLabel={() => submitLabel}
        fields={[choiceField('node', 'Node', nodes.map(String))]}
        onSubmit={({ node }) => performAction({ do: verb, node: nodes.find((address) => String(address) === node) })}
      />
    )
  const running = suggestNodesToCrash(opened.recording, opened.cursor)
  const crashed = frame.addresses.filter((node) => frame.status(node) === 'crashed')
  const hasNetwork = !views.tryIt?.hasNoNetwork
  const startDrop = buildTryItEntry(DROP_MESSAGE_FEATURE, { views, opened })?.start
  return (
    <>
      {crashLabel && renderNodeForm(hasNetwork ? 'Crash a node' : crashLabel, crashLabel, 'crash', running)}
      {crashLabel && hasNetwork && renderNodeForm('Recover a node', 'Recover', 'recover', crashed)}
      {startDrop && <Button onClick={startDrop}>{DROP_MESSAGE_FEATURE.title}</Button>}
    </>
  )
}

/** ↑ and ↓ move between the controls, because ← and → step through the run. A field keeps these keys for its value. */
function moveFocusWithArrowKey(event: KeyboardEvent<HTMLElement>): void {
  const { currentTarget: list, target } = event
  const direction = VERTICAL_ARROW_DIRECTIONS[event.key]
  const isOnButton = target instanceof HTMLElement && list.contains(target) && !target.matches('select, input')
  if (direction === undefined || !isOnButton) return
  event.preventDefault()
  const controls = [...list.querySelectorAll<HTMLElement>(':is(button, select, input):enabled')].filter(
    (control) => control.getClientRects().length > 0,
  )
  const index = controls.indexOf(target)
  controls.at(index < 0 ? Math.min(direction, 0) : (index + direction) % controls.length)?.focus()
}
