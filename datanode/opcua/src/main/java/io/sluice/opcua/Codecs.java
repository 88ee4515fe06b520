package io.sluice.opcua;

import org.eclipse.milo.opcua.stack.core.channel.EncodingLimits;
import org.eclipse.milo.opcua.stack.core.encoding.DataTypeCodec;
import org.eclipse.milo.opcua.stack.core.encoding.DefaultEncodingContext;
import org.eclipse.milo.opcua.stack.core.types.DataTypeManager;
import org.eclipse.milo.opcua.stack.core.types.DefaultDataTypeManager;
import org.eclipse.milo.opcua.stack.core.types.builtin.ExpandedNodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.structured.ActivateSessionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.ActivateSessionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.AnonymousIdentityToken;
import org.eclipse.milo.opcua.stack.core.types.structured.ApplicationDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseNextRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseNextResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseResult;
import org.eclipse.milo.opcua.stack.core.types.structured.ChannelSecurityToken;
import org.eclipse.milo.opcua.stack.core.types.structured.CloseSecureChannelRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CloseSessionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CloseSessionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateMonitoredItemsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateMonitoredItemsResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSessionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSessionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSubscriptionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSubscriptionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.DataChangeFilter;
import org.eclipse.milo.opcua.stack.core.types.structured.DeleteMonitoredItemsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.DeleteMonitoredItemsResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.EUInformation;
import org.eclipse.milo.opcua.stack.core.types.structured.EndpointDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.GetEndpointsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.GetEndpointsResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.ModifySubscriptionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.ModifySubscriptionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.MonitoredItemCreateRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.MonitoredItemCreateResult;
import org.eclipse.milo.opcua.stack.core.types.structured.MonitoringParameters;
import org.eclipse.milo.opcua.stack.core.types.structured.NotificationMessage;
import org.eclipse.milo.opcua.stack.core.types.structured.OpenSecureChannelRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.OpenSecureChannelResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.PublishRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.PublishResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.ReadRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.ReadResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.ReadValueId;
import org.eclipse.milo.opcua.stack.core.types.structured.ReferenceDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.RepublishRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.RepublishResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.RequestHeader;
import org.eclipse.milo.opcua.stack.core.types.structured.ResponseHeader;
import org.eclipse.milo.opcua.stack.core.types.structured.ServiceFault;
import org.eclipse.milo.opcua.stack.core.types.structured.SignatureData;
import org.eclipse.milo.opcua.stack.core.types.structured.SignedSoftwareCertificate;
import org.eclipse.milo.opcua.stack.core.types.structured.SubscriptionAcknowledgement;
import org.eclipse.milo.opcua.stack.core.types.structured.TransferResult;
import org.eclipse.milo.opcua.stack.core.types.structured.TransferSubscriptionsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.TransferSubscriptionsResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.UserNameIdentityToken;
import org.eclipse.milo.opcua.stack.core.types.structured.UserTokenPolicy;
import org.eclipse.milo.opcua.stack.core.types.structured.ViewDescription;

/**
 * The structures that a collector exchanges. Milo's own table would load the classes of all the
 * others too.
 */
final class Codecs extends DefaultEncodingContext {
  static final int MESSAGE_BYTES_MAX = 4 << 20;
  static final int CHUNK_BYTES_MAX = EncodingLimits.DEFAULT_MAX_CHUNK_SIZE;
  static final Codecs CONTEXT = new Codecs();

  private final EncodingLimits limits =
      new EncodingLimits(
          CHUNK_BYTES_MAX, 1_024, MESSAGE_BYTES_MAX, EncodingLimits.DEFAULT_MAX_RECURSION_DEPTH);
  private final DataTypeManager types = new DefaultDataTypeManager();

  private Codecs() {
    // No request that changes a server's data can be encoded.
    register(
        new OpenSecureChannelRequest.Codec(),
        new OpenSecureChannelResponse.Codec(),
        new CloseSecureChannelRequest.Codec(),
        new ChannelSecurityToken.Codec(),
        new RequestHeader.Codec(),
        new ResponseHeader.Codec(),
        new ServiceFault.Codec(),
        new GetEndpointsRequest.Codec(),
        new GetEndpointsResponse.Codec(),
        new EndpointDescription.Codec(),
        new ApplicationDescription.Codec(),
        new UserTokenPolicy.Codec(),
        new CreateSessionRequest.Codec(),
        new CreateSessionResponse.Codec(),
        new ActivateSessionRequest.Codec(),
        new ActivateSessionResponse.Codec(),
        new CloseSessionRequest.Codec(),
        new CloseSessionResponse.Codec(),
        new SignatureData.Codec(),
        new SignedSoftwareCertificate.Codec(),
        new AnonymousIdentityToken.Codec(),
        new UserNameIdentityToken.Codec(),
        new BrowseRequest.Codec(),
        new BrowseResponse.Codec(),
        new BrowseNextRequest.Codec(),
        new BrowseNextResponse.Codec(),
        new BrowseDescription.Codec(),
        new BrowseResult.Codec(),
        new ViewDescription.Codec(),
        new ReferenceDescription.Codec(),
        new ReadRequest.Codec(),
        new ReadResponse.Codec(),
        new ReadValueId.Codec(),
        new EUInformation.Codec(),
        new CreateSubscriptionRequest.Codec(),
        new CreateSubscriptionResponse.Codec(),
        new ModifySubscriptionRequest.Codec(),
        new ModifySubscriptionResponse.Codec(),
        new TransferSubscriptionsRequest.Codec(),
        new TransferSubscriptionsResponse.Codec(),
        new TransferResult.Codec(),
        new CreateMonitoredItemsRequest.Codec(),
        new CreateMonitoredItemsResponse.Codec(),
        new MonitoredItemCreateRequest.Codec(),
        new MonitoredItemCreateResult.Codec(),
        new MonitoringParameters.Codec(),
        new DataChangeFilter.Codec(),
        new DeleteMonitoredItemsRequest.Codec(),
        new DeleteMonitoredItemsResponse.Codec(),
        new PublishRequest.Codec(),
        new PublishResponse.Codec(),
        new RepublishRequest.Codec(),
        new RepublishResponse.Codec(),
        new SubscriptionAcknowledgement.Codec(),
        new NotificationMessage.Codec());
  }

  private void register(DataTypeCodec... codecs) {
    for (DataTypeCodec codec : codecs) {
      types.registerType(id(codec, "TYPE_ID"), codec, id(codec, "BINARY_ENCODING_ID"), null, null);
    }
  }

  private NodeId id(DataTypeCodec codec, String constant) {
    try {
      return ((ExpandedNodeId) codec.getType().getField(constant).get(null))
          .toNodeId(getNamespaceTable())
          .orElseThrow();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(codec.getType() + " has no " + constant, e);
    }
  }

  @Override
  public DataTypeManager getDataTypeManager() {
    return types;
  }

  @Override
  public EncodingLimits getEncodingLimits() {
    return limits;
  }
}
