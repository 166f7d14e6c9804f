import type { MessageId } from '../../engine/kernel/instruction.ts'
import { startDrag } from '../../store/dragStore.ts'
import { performAction } from '../../store/session/performAction.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { ContextMenu } from '../menus/ContextMenu.tsx'
import { useFeatureSlotContents } from '../slots.tsx'

/** The time that the "Delay" item adds to a message's arrival. */
const DELAY_ms = 100

interface MessageMenuProps {
  message: MessageId
  at: { x: number; y: number }
  /** The words in the message that the user can follow through the run. */
  followableWords?: readonly string[] | undefined
  instruction?: string | undefined
  onClose(): void
}

/** The menu of actions for a message in flight. */
export function MessageMenu({ message, at, followableWords = [], instruction, onClose }: MessageMenuProps) {
  const opened = useSession((session) => session.opened)
  const follow = useView((view) => view.followWord)
  const featureItems = useFeatureSlotContents('messageMenuItems')
  const record = opened?.recording.message(message)
  if (opened === undefined || record === undefined) return null
  const isInFlight = opened.frame.inFlight.includes(record)
  const title = `${opened.protocol.label(record.message)} from ${record.from} to ${record.to}`
  return (
    <ContextMenu
      at={at}
      title={isInFlight ? title : `${title} (lost)`}
      instruction={instruction}
      onClose={onClose}
      items={[
        ...followableWords.map((word) => ({ label: `Follow the word “${word}”`, run: () => follow(word) })),
        { label: 'Deliver now', disabled: !isInFlight, run: () => performAction({ do: 'deliver', message }) },
        {
          label: `Delay by ${DELAY_ms} ms`,
          disabled: !isInFlight,
          run: () => performAction({ do: 'delay', message, ms: DELAY_ms }),
        },
        {
          label: 'Duplicate',
          hint: 'The message arrives twice',
          disabled: !isInFlight,
          run: () => performAction({ do: 'duplicate', message }),
        },
        {
          label: 'Drop',
          hint: 'The message never arrives',
          disabled: !isInFlight,
          run: () => performAction({ do: 'drop', message }),
        },
        {
          label: 'Reorder',
          hint: 'Or drag it past another message',
          disabled: !isInFlight,
          run: () => startDrag({ message }),
        },
        ...featureItems.flatMap((itemsOf) => itemsOf(record)),
      ]}
    />
  )
}
