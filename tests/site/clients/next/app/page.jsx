import { chosen, states } from "../../program.js";
import Client from "./client.jsx";

export default async function Page() {
  return <><p>{`server: ${chosen()}, ${await states()}`}</p><Client /></>;
}
