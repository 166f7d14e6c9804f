import { type FormEvent, useState } from 'react'
import type { LectureSectionWithOptionalIds } from '../../../engine/lecture/lectureIds.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import type { CourseTopic } from '../../../labs/catalog.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledCheckbox } from '../../../ui/controls/LabeledCheckbox.tsx'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import { Dialog } from '../../dialogs/Dialog.tsx'
import { toAssignmentSection } from './assignmentDraft.ts'
import styles from './ChooseItemsDialog.module.css'
import { type ItemOffer, TOPICS_WITH_ITEMS } from './itemOffers.ts'
import { formatItemsAndPoints, ITEM_KIND_LABELS } from './itemText.ts'
import { useItemOffers } from './useItemOffers.ts'

interface Props {
  /** For a new assignment, the dialog also asks for a title, and starts with the default items. */
  readonly isNew: boolean
  onChoose(sections: readonly LectureSectionWithOptionalIds[], title: string): void
  onClose(): void
}

/** Asks for the topics and items of an assignment. */
export function ChooseItemsDialog({ isNew, onChoose, onClose }: Props) {
  const [title, setTitle] = useState('')
  const [topics, setTopics] = useState(TOPICS_WITH_ITEMS.slice(0, 1))
  const [ticks, setTicks] = useState<Readonly<Record<string, boolean>>>({})
  const [hasPersonalNumbers, setHasPersonalNumbers] = useState(true)
  const { offersByTopic, hasFailed } = useItemOffers(topics)
  const isChosen = ({ id, isDefault }: ItemOffer) => ticks[id] ?? (isNew && isDefault)
  const chosen = topics
    .map((topic) => ({ topic: topic.title, offers: offersByTopic[topic.id]?.filter(isChosen) ?? [] }))
    .filter(({ offers }) => offers.length > 0)
  const isLoading = topics.some(({ id }) => offersByTopic[id] === undefined)
  const defaultTitle = `Homework: ${chosen.map(({ topic }) => topic).join(', ')}`
  const toggleTopic = (topic: CourseTopic, isOn: boolean) =>
    setTopics(TOPICS_WITH_ITEMS.filter((other) => (other === topic ? isOn : topics.includes(other))))
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const sections = chosen.map(({ topic, offers }) => toAssignmentSection(topic, offers, hasPersonalNumbers))
    onChoose(sections, title.trim() || defaultTitle)
  }
  const status = isLoading ? 'Loading the items…' : formatItemsAndPoints(chosen.flatMap(({ offers }) => offers))
  return (
    <Dialog title={isNew ? 'Create an assignment' : 'Add items'} className={styles.dialog} onClose={onClose}>
      <form className={styles.form} onSubmit={submit}>
        {isNew && (
          <label className={styles.title}>
            Title
            <input
              value={title}
              placeholder={defaultTitle}
              maxLength={LECTURE_LIMITS.title}
              onChange={({ target }) => setTitle(target.value)}
            />
          </label>
        )}
        <fieldset className={styles.topics}>
          <legend>Topics</legend>
          {TOPICS_WITH_ITEMS.map((topic) => (
            <LabeledCheckbox
              key={topic.id}
              className={styles.check}
              label={topic.title}
              checked={topics.includes(topic)}
              onChange={(isOn) => toggleTopic(topic, isOn)}
            />
          ))}
        </fieldset>
        <div className={styles.numbers}>
          Numbers in problems
          <SegmentedControl
            label="Numbers in problems"
            options={{ personal: 'Personal', same: 'Same for everyone' }}
            value={hasPersonalNumbers ? 'personal' : 'same'}
            onChange={(value) => setHasPersonalNumbers(value === 'personal')}
          />
        </div>
        <small>These items are public, with their answers. You can add your own in the editor.</small>
        {topics.map((topic) => (
          <fieldset key={topic.id}>
            <legend>Items on {topic.title}</legend>
            {offersByTopic[topic.id]?.map((offer) => (
              <OfferRow
                key={offer.id}
                offer={offer}
                isChosen={isChosen(offer)}
                onChange={(isOn) => setTicks({ ...ticks, [offer.id]: isOn })}
              />
            ))}
          </fieldset>
        ))}
        <footer>
          <span role="status">{hasFailed ? 'Could not load the items. Check your connection.' : status}</span>
          {isNew && (
            <Button onClick={() => onChoose([{ title: 'Questions', stops: [] }], title.trim() || 'Homework')}>
              Write my own items
            </Button>
          )}
          <Button type="submit" weight="solid" disabled={isLoading || chosen.length === 0}>
            {isNew ? 'Create and edit' : 'Add to the assignment'}
          </Button>
        </footer>
      </form>
    </Dialog>
  )
}

function OfferRow({
  offer,
  isChosen,
  onChange,
}: {
  offer: ItemOffer
  isChosen: boolean
  onChange(isOn: boolean): void
}) {
  const { kind, stop, isDefault } = offer
  return (
    <label className={`${styles.check} ${styles.offer}`}>
      <input type="checkbox" checked={isChosen} onChange={({ target }) => onChange(target.checked)} />
      <span>
        <b>{stop.title}</b>{' '}
        <small>
          {ITEM_KIND_LABELS[kind]}
          {!isDefault && ' from the chapter'}
        </small>{' '}
        {kind !== 'problem' && (
          <small className={styles.headline}>
            <PlainHeadline claim={stop.beats[0]?.claim ?? ''} stopKind={stop.kind} />
          </small>
        )}
      </span>
    </label>
  )
}
