/** Returns the text with an uppercase first letter. */
export function capitalize<Text extends string>(text: Text): Capitalize<Text> {
  // TypeScript cannot infer the type of a computed string.
  return (text.charAt(0).toUpperCase() + text.slice(1)) as Capitalize<Text>;
}
