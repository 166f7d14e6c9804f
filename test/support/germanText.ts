/** A German text of 23 words. `GERMAN_FILES` holds its bytes in the encodings that common programs write. */
export const GERMAN = [
  'Für große Texte zählen viele Rechner.',
  'Jeder prüft nur sein Stück, und später fügt einer die Zahlen zusammen.',
  'So wächst die große Stadt.\n',
].join('\n')

export const GERMAN_FILES = {
  'utf-8.txt': Buffer.from(GERMAN),
  'utf-8-with-mark.txt': Buffer.from(`\ufeff${GERMAN}`),
  'utf-16.txt': Buffer.from(`\ufeff${GERMAN}`, 'utf16le'),
} as const
