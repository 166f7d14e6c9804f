/** The text that the user reads for each identifier, such as a message kind, a phase or a metric. */
export type PhraseTable = Readonly<Record<string, string>>
