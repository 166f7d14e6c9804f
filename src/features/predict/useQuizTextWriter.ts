import { useNotation } from '../../ui/narration/useNotation.ts'

/** Returns a function that writes a quiz's text in the run's notation. Stored answers keep their plain labels. */
export function useQuizTextWriter(): (text: string | undefined) => string | undefined {
  const { write, formatNode } = useNotation()
  // A choice that is a node has only its address as its label.
  return (text) => text && (/^\d+$/.test(text) ? formatNode(text) : write(text))
}
