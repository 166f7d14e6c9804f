import { useMemo } from 'react'
import { isCustomSourceLine } from '../../../protocols/custom/listing.ts'
import { useSession } from '../../../store/session/session.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { PseudocodeListing } from '../../../ui/panes/PseudocodeListing.tsx'
import { extractCodeExecutedInStep } from '../model/handlerExcerpt.ts'
import { useCustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import styles from './panes.module.css'

/** Shows the protocol's pseudocode, or else the handler that ran in this step. The editor shows the whole module. */
export function CustomProtocolCodePane() {
  const model = useCustomProtocolViewModel()
  const whole = useSession(({ opened }) => opened?.listing[0])
  const toneOf = useNodeChipStyle()
  const shown = useMemo(() => {
    if (model === undefined || whole === undefined) return undefined
    const { last } = model.frame
    const excerpt = extractCodeExecutedInStep(whole, model.module, last)
    // Avoid highlighting a call of `ctx.say`, because the narration already shows its text.
    const isSay = (id: string | undefined) =>
      excerpt?.lines.some((line) => line.id === id && line.text.includes('.say('))
    const notes = last?.notes.filter(({ line }) => line !== undefined) ?? []
    const others = notes.filter(({ line }) => !isSay(line))
    return { excerpt, step: last && { node: last.node, notes: others.length > 1 ? others : notes } }
  }, [model, whole])
  const { pseudocode = [] } = model?.module ?? {}
  const last = model?.frame.last
  const listedStep = useMemo(
    () => last && { node: last.node, notes: last.notes.filter(({ line }) => !isCustomSourceLine(line)) },
    [last],
  )
  if (pseudocode[0])
    return (
      <PseudocodeListing
        lastStep={listedStep}
        listing={pseudocode}
        idleProcedure={pseudocode[0].name}
        toneOf={toneOf}
      />
    )
  if (shown === undefined) return null
  const { excerpt, step } = shown
  return (
    <div className={styles.code}>
      <PseudocodeListing lastStep={step} listing={excerpt ? [excerpt] : []} toneOf={toneOf} />
    </div>
  )
}
