import { useLayoutEffect } from 'react'
import { usePreferences } from '../../../store/preferences.ts'
import { isDialogOpen } from '../../../ui/dialog/isDialogOpen.ts'
import { listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { isTyping } from '../../commands/keyEvents.ts'
import { useBlankScreen } from '../../presenter/presenterMode.ts'
import styles from './PollControls.module.css'
import { DISCUSS_PHASE, POLL_PHASES } from './questionState.ts'

/** Calls `onPress` for a letter key. Only a presented question has these shortcuts, so they are not app commands. */
export function useLetterKey(letter: string, onPress: () => void): void {
  // The key must work as soon as the question is visible.
  useLayoutEffect(() =>
    listenToWindow({
      keydown(event) {
        const { key, target, ctrlKey, metaKey, altKey, repeat, defaultPrevented } = event
        if (key.toLowerCase() !== letter || ctrlKey || metaKey || altKey || repeat || defaultPrevented) return
        const isInCountField = target instanceof Element && target.matches('[data-votes]')
        if ((isTyping(target) && !isInCountField) || isDialogOpen() || useBlankScreen.getState().isBlank) return
        if (!usePreferences.getState().letterKeys) return
        // The letter must not be typed into a field that gets the focus now.
        event.preventDefault()
        onPress()
      },
    }),
  )
}

/** A button for each phase of peer instruction. */
export function PollPhaseButtons({ phase, onSelect }: { phase: number; onSelect(phase: number): void }) {
  useLetterKey('g', () => onSelect(DISCUSS_PHASE))
  return (
    <span className={styles.phases} role="group" aria-label="Phases">
      {POLL_PHASES.map((name, i) => (
        <button
          key={name}
          type="button"
          title={i === DISCUSS_PHASE ? 'Discuss in groups (G)' : undefined}
          aria-current={i === phase ? 'step' : undefined}
          onClick={() => onSelect(i)}
        >
          {name}
        </button>
      ))}
    </span>
  )
}

export function CountHandsButton({ isPressed, onToggle }: { isPressed: boolean; onToggle(): void }) {
  return (
    <button type="button" className={styles.count} title="Count hands (H)" aria-pressed={isPressed} onClick={onToggle}>
      Count hands
    </button>
  )
}
