/** The advice if a worker or the JavaScript interpreter does not start. The single file loads neither from a server. */
export const adviseOnBlockedCode = (): string =>
  import.meta.env.IS_SINGLE_FILE
    ? 'The browser or the website may block it. Open this file from your disk, or in another browser'
    : 'Check your connection'
